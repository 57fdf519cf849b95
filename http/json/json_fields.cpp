#include "http/json/json_fields.hpp"

#include "domain/settlements/order_fields.hpp"
#include "http/json/json_in.hpp"
#include "text/card_numbers.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/requests.hpp"
#include "text/closest_name.hpp"

#include <algorithm>
#include <numeric>

namespace settled {
Text name_of(JsonKind kind) {
  switch (kind) {
    case JsonKind::null:
      return say_request("json_null");
    case JsonKind::boolean:
      return say_request("json_boolean");
    case JsonKind::number:
      return say_request("json_number");
    case JsonKind::text:
      return say_request("json_string");
    case JsonKind::array:
      return say_request("json_array");
    case JsonKind::object:
      return say_request("json_object");
  }
  return {};
}

JsonFields::JsonFields(const JsonTree& tree, std::uint32_t object, std::string pointer,
                       const std::vector<std::string_view>& known, std::vector<Refusal>& errors)
    : tree_(tree), object_(object), pointer_(std::move(pointer)), errors_(errors) {
  constexpr std::size_t told_at_most = 20;
  std::size_t told = 0;
  for (auto i = object + 1; i < tree[object].end; i = tree[i].end) {
    if (std::find(known.begin(), known.end(), tree[i].key) != known.end()) continue;
    if (++told > told_at_most) break;
    const auto close = closest_name(tree[i].key, known);
    errors_.push_back({Errc::unknown_field, pointer_below(pointer_, tree[i].key),
                       close.empty() ? say("unknown_field") : say("unknown_field_near", close),
                       verbatim(listed(known))});
  }
}

std::optional<std::uint32_t> JsonFields::find(std::string_view name, bool required) {
  for (auto i = object_ + 1; i < tree_[object_].end; i = tree_[i].end)
    if (tree_[i].key == name && (required || tree_[i].kind != JsonKind::null)) return i;
  if (required) refuse(name, {Errc::missing_field, "", say("field_missing")});
  return std::nullopt;
}

bool JsonFields::names(std::string_view name) const {
  for (auto i = object_ + 1; i < tree_[object_].end; i = tree_[i].end)
    if (tree_[i].key == name) return true;
  return false;
}

void JsonFields::refuse(std::string_view name, Refusal refusal) {
  refusal.field = pointer_below(pointer_, name);
  errors_.push_back(std::move(refusal));
}

std::optional<std::string_view> JsonFields::text(std::string_view name, bool required) {
  const auto at = find(name, required);
  if (!at) return std::nullopt;
  if (tree_[*at].kind == JsonKind::text) return tree_[*at].text;
  refuse(name, {Errc::wrong_type, "",
                say_request("wrong_type", name_of(tree_[*at].kind), say_request("json_string")),
                say_request("json_string")});
  return std::nullopt;
}

std::optional<std::string_view> JsonFields::digits(std::string_view name, bool required) {
  const auto at = find(name, required);
  if (!at) return std::nullopt;
  const JsonNode& found = tree_[*at];
  if (found.kind == JsonKind::text || found.kind == JsonKind::number) return found.text;
  refuse(name,
         {Errc::wrong_type, "", say_request("wrong_type", name_of(found.kind), say_request("json_amount")),
          say("amount_form")});
  return std::nullopt;
}

std::optional<bool> JsonFields::boolean(std::string_view name) {
  const auto at = find(name, false);
  if (!at) return std::nullopt;
  if (tree_[*at].kind == JsonKind::boolean) return tree_[*at].truth;
  refuse(name, {Errc::wrong_type, "",
                say_request("wrong_type", name_of(tree_[*at].kind), say_request("json_boolean")),
                say_request("true_or_false")});
  return std::nullopt;
}

std::optional<std::string> JsonFields::line(std::string_view name, bool required, std::size_t least,
                                            std::size_t most) {
  const auto value = text(name, required);
  if (!value) return std::nullopt;
  if (auto wrong = check_line(*value, least, most)) {
    refuse(name, std::move(*wrong));
    return std::nullopt;
  }
  // Reasons and notes go into events, which are never erased.
  return name == "reason" || name == "text" ? without_card_numbers(std::string(*value)) : std::string(*value);
}

Result<const JsonTree*> parse_json(std::string& body) {
  auto [tree, fault] = read_json(body, JsonOrigin::request);
  if (tree) return tree;
  using Kind = JsonFault::Kind;
  const Errc code = fault.kind == Kind::malformed ? Errc::malformed_body
                    : fault.kind == Kind::scalar  ? Errc::wrong_type
                                                  : Errc::invalid_value;
  return Refusal{code, std::move(fault.pointer), std::move(fault.detail), std::move(fault.allowed)};
}
}  // namespace settled
