#include "domain/records/json_fields.hpp"

#include "domain/settlements/order_fields.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/requests.hpp"
#include "text/catalogue/windows.hpp"
#include "text/closest_name.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <charconv>

namespace settled {

Refusal wrong_kind(JsonKind found, JsonKind wanted, Text allowed) {
  return {Errc::wrong_type, "", say_request("wrong_type", name_of(found), name_of(wanted)),
          std::move(allowed)};
}

JsonFields::JsonFields(const JsonValue& object, std::string pointer,
                       const std::vector<std::string_view>& known, std::vector<Refusal>& problems)
    : object_(object), pointer_(std::move(pointer)), problems_(problems) {
  int unknown_left = 20;  // a body may have thousands
  for (const JsonValue& field : object.below) {
    if (std::find(known.begin(), known.end(), field.name) != known.end()) continue;
    if (unknown_left-- == 0) break;
    const auto close = closest_name(field.name, known);
    problems_.push_back({Errc::unknown_field, pointer_below(pointer_, field.name),
                         close.empty() ? say("unknown_field") : say("unknown_field_near", close),
                         verbatim(listed(known))});
  }
}

const JsonValue* JsonFields::find(std::string_view name, bool required) {
  const JsonValue* found = object_.member(name);
  if (!found && required) refuse(name, Errc::missing_field, say("field_missing"), {});
  return found && (required || found->kind != JsonKind::null) ? found : nullptr;
}

const JsonValue* JsonFields::find(std::string_view name, bool required, JsonValue::Kind kind) {
  const JsonValue* found = find(name, required);
  return found && is(*found, name, kind) ? found : nullptr;
}

bool JsonFields::is(const JsonValue& value, std::string_view place, JsonValue::Kind kind) {
  if (value.kind != kind) refuse(place, wrong_kind(value.kind, kind, name_of(kind)));
  return value.kind == kind;
}

bool JsonFields::given(std::string_view name) const {
  const JsonValue* found = object_.member(name);
  return found && found->kind != JsonValue::Kind::null;
}

std::optional<int> JsonFields::whole(std::string_view name, bool required, int least, int most) {
  const JsonValue* found = find(name, required);
  return found ? whole(*found, name, least, most) : std::nullopt;
}

std::optional<int> JsonFields::whole(const JsonValue& item, std::string_view place, int least, int most) {
  if (!is(item, place, JsonValue::Kind::number)) return std::nullopt;
  int value = 0;
  const char* last = item.text.data() + item.text.size();
  const auto [end, error] = std::from_chars(item.text.data(), last, value);
  if (error == std::errc{} && end == last && value >= least && value <= most) return value;
  refuse(place, Errc::invalid_value, say("out_of_range", excerpt(item.text)),
         say_request("whole_from_to", least, most));
  return std::nullopt;
}

std::optional<Date> JsonFields::date(std::string_view name, bool required) {
  const JsonValue* found = find(name, required, JsonValue::Kind::text);
  if (!found) return std::nullopt;
  const auto day = date_from(found->text);
  if (!day)
    refuse(name, Errc::invalid_value, say_order("not_a_day", excerpt(found->text)), say_order("day_form"));
  return day;
}

void JsonFields::expect_name(const std::string& name) {
  if (const JsonValue* own = find("name", false, JsonValue::Kind::text); own && own->text != name)
    refuse("name", Errc::invalid_value, say_window("not_the_name", excerpt(own->text)), verbatim(name));
}

std::string JsonFields::text(std::string_view name, bool required, std::size_t most) {
  const JsonValue* found = find(name, required, JsonValue::Kind::text);
  if (!found) return {};
  auto wrong = check_line(found->text, 1, most);
  if (!wrong) return found->text;
  refuse(name, std::move(*wrong));
  return {};
}

bool JsonFields::flag(std::string_view name) {
  const JsonValue* found = find(name, false, JsonValue::Kind::boolean);
  return found && found->text == "true";
}

void JsonFields::refuse(std::string_view name, Refusal refusal) {
  refusal.field = pointer_ + '/' + std::string(name);
  problems_.push_back(std::move(refusal));
}

void JsonFields::refuse(std::string_view name, Errc code, Text detail, Text allowed) {
  refuse(name, {code, "", std::move(detail), std::move(allowed)});
}

void JsonFields::refuse_word(std::string_view name, std::string_view word, Text allowed) {
  refuse(name, Errc::invalid_value, say("not_allowed", excerpt(word)), std::move(allowed));
}
}  // namespace settled
