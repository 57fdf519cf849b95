#include "http/json/body.hpp"

#include "domain/bank.hpp"
#include "domain/settlements/order_fields.hpp"
#include "domain/written/written_amount.hpp"
#include "domain/written/written_phone.hpp"
#include "text/card_numbers.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"

#include <fmt/format.h>

namespace settled {

Refusal not_an_object(JsonKind kind, std::string pointer) {
  Refusal wrong = wrong_kind(kind, JsonKind::object, say_request("json_object_form"));
  wrong.field = std::move(pointer);
  return wrong;
}

std::optional<JsonValue> parse_json(std::string& body, std::vector<Refusal>& errors) {
  auto [value, fault] = read_json(body, JsonOrigin::request);
  if (value) return std::move(value);
  using Kind = JsonFault::Kind;
  const Errc code = fault.kind == Kind::malformed ? Errc::malformed_body
                    : fault.kind == Kind::scalar  ? Errc::wrong_type
                                                  : Errc::invalid_value;
  errors.push_back({code, std::move(fault.pointer), std::move(fault.detail), std::move(fault.allowed)});
  return std::nullopt;
}

bool Body::is_object(const JsonValue& value, const std::string& pointer, std::vector<Refusal>& errors) {
  if (value.kind != JsonKind::object) errors.push_back(not_an_object(value.kind, pointer));
  return value.kind == JsonKind::object;
}

FieldNames Body::describe(Shape schema, const std::function<void(Body&)>& rows) {
  const JsonValue empty;
  std::vector<Refusal> ignored;
  FieldNames names;
  Body in(empty, "", {}, ignored);
  in.schema_ = schema;
  in.names_ = &names;
  schema.keywords(R"({"additionalProperties":false})");
  rows(in);
  return names;
}

void Body::named(const char* schema, const About& about) const {
  schema_.named(schema, about.says);
  schema_.keywords(about.more);
}

Shape Body::describe_row(Name name, bool required) {
  names_->push_back(name);
  return required ? schema_ : schema_.only_if(true);
}

void Body::row(Name name, bool required, const char* type, const About& about, const std::string& limits) {
  if (!is_described()) return;
  describe_row(name, required).row(name, type, false, about);
  if (about.as || limits.empty()) return;
  schema_.keywords(limits.c_str(), name);
  schema_.keywords(about.more, name);  // they may replace the limits
}

void Body::refuse_whole(Refusal refusal) {
  refusal.field = pointer_ + refusal.field;
  problems_.push_back(std::move(refusal));
}

const JsonValue* Body::json(Name name, bool required, const About& about) {
  row(name, required, "object", about);
  return find(name, required);
}

std::optional<std::string_view> Body::text(Name name, bool required, const About& about) {
  row(name, required, "string", about);
  const JsonValue* found = find(name, required, JsonKind::text);
  return found ? std::optional<std::string_view>(found->text) : std::nullopt;
}

std::optional<std::string_view> Body::digits(Name name, bool required, const About& about) {
  if (is_described()) row(name, required, "string", about, R"({"type":["string","number"]})");
  return digits_of(name, required);
}

std::optional<std::string_view> Body::digits_of(Name name, bool required) {
  const JsonValue* found = find(name, required);
  if (!found) return std::nullopt;
  if (found->kind == JsonKind::text || found->kind == JsonKind::number) return found->text;
  refuse(name, Errc::wrong_type, say_request("wrong_type", name_of(found->kind), say_request("json_amount")),
         say("amount_form"));
  return std::nullopt;
}

std::optional<std::string> Body::line(Name name, bool required, std::size_t least, std::size_t most,
                                      const About& about) {
  if (is_described())
    row(name, required, "string", about,
        fmt::format(R"({{"minLength":{},"maxLength":{}}})", least > 0 ? std::to_string(least) : "null",
                    most));
  const JsonValue* found = find(name, required, JsonKind::text);
  if (!found) return std::nullopt;
  if (auto wrong = check_line(found->text, least, most)) {
    refuse(name, std::move(*wrong));
    return std::nullopt;
  }
  // Reasons and notes go into events, which are never erased.
  return name == "reason" || name == "text" ? without_card_numbers(found->text) : found->text;
}

std::optional<bool> Body::boolean(Name name, const About& about) {
  row(name, false, "boolean", about);
  const JsonValue* found = find(name, false);
  if (found && found->kind == JsonKind::boolean) return found->text == "true";
  if (found) refuse(name, wrong_kind(found->kind, JsonKind::boolean, say_request("true_or_false")));
  return std::nullopt;
}

std::optional<int> Body::whole(Name name, bool required, int least, int most, const About& about) {
  if (is_described())
    row(name, required, "integer", about, fmt::format(R"({{"minimum":{},"maximum":{}}})", least, most));
  const JsonValue* found = find(name, required);
  if (found && found->kind == JsonKind::number) return JsonFields::whole(*found, name, least, most);
  if (found)
    refuse(name, wrong_kind(found->kind, JsonKind::number, say_request("whole_from_to", least, most)));
  return std::nullopt;
}

std::optional<Date> Body::date(Name name, bool required, About about) {
  about.format = "date";
  row(name, required, "string", about);
  return JsonFields::date(name, required);
}

std::string Body::word(Name name, bool required, const char* allowed, About about) {
  about.one_of = allowed;
  const auto found = text(name, required, about);
  if (!found) return {};
  if (found->find(',') == found->npos &&
      fmt::format(", {},", allowed).find(fmt::format(", {},", *found)) != std::string::npos)
    return std::string(*found);
  refuse_word(name, *found, verbatim(allowed));
  return {};
}

std::string Body::reason(bool required) {
  return line("reason", required, 1, 500, {.as = "ReasonText"}).value_or("");
}

std::string Body::bic(Name name, bool required, const char* says) {
  const auto code = text(name, required, {says, "Bic"});
  return code ? checked(name, bank_or_operator_from(*code)).value_or("") : "";
}

AccountId Body::account(Name name, bool required, const About& about) {
  const auto written = text(name, required, about);
  const auto id = written ? AccountId::from(*written) : std::nullopt;
  if (written && !id)
    refuse(name, Errc::invalid_value, say_request("not_an_id", excerpt(*written), "acc_"),
           say_payment("an_account_id"));
  return id.value_or(AccountId{});
}

std::optional<Currency> Body::currency(bool required, const char* says) {
  const auto code = text("currency", required, {says, "Currency"});
  return code ? checked("currency", currency_from(*code)) : std::nullopt;
}

Money Body::money(bool required, const char* says) {
  row("amount", required, "Amount", {says});
  required = required || given("amount") || given("currency");
  const auto in = currency(required);
  const auto written = digits_of("amount", required);
  if (!written) return {};
  // Without its currency we can say only whether it is an amount at all.
  auto found = positive_amount(*written, in.value_or(Currency{}));
  if (!in && (found || found.refusal().code != Errc::invalid_value)) return {};
  return checked("amount", std::move(found)).value_or(Money{});
}

PhoneNumber Body::wallet_number(Name name, bool required, const NumberPlans& plans, const char* says) {
  row(name, required, "Msisdn", {says});
  const JsonValue* found = find(name, required);
  if (!found || (found->kind != JsonKind::number && !is(*found, name, JsonKind::text))) return {};
  return checked(name, phone_from(found->text, plans, {.currency = peek("currency")}))
      .value_or(PhoneNumber{});
}

PhoneNumber Body::phone(Name name, bool required, const NumberPlans& plans, const char* says) {
  const auto number = wallet_number(name, required, plans, says);
  auto wrong = number ? cannot_exist(number, plans) : std::nullopt;
  if (!wrong) return number;
  refuse(name, std::move(*wrong));
  return {};
}

const std::vector<JsonValue>* Body::array(Name name, bool required, Text allowed, const About& about,
                                          Described item) {
  if (is_described()) {
    const Shape schema = describe_row(name, required);
    if (item)
      schema.list(name, FieldNames{}, [item](Shape out, Name) { item(out); }, {about.says});
    else
      schema.texts(name, FieldNames{}, {about.says, about.as});
    schema_.keywords(about.more, name);
  }
  const JsonValue* found = find(name, required);
  if (found && found->kind == JsonKind::array) return &found->below;
  if (found) refuse(name, wrong_kind(found->kind, JsonKind::array, std::move(allowed)));
  return nullptr;
}

}  // namespace settled
