#include "http/json/json_values.hpp"

#include "domain/bank.hpp"
#include "domain/written/written_amount.hpp"
#include "domain/written/written_phone.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"

#include <charconv>

namespace settled {

Refusal not_an_object(JsonKind kind, std::string pointer) {
  return {Errc::wrong_type, std::move(pointer),
          say_request("wrong_type", name_of(kind), say_request("json_object")),
          say_request("json_object_form")};
}

const JsonTree* object_of(std::string& body, std::vector<Refusal>& errors) {
  auto tree = parse_json(body);
  if (!tree) {
    errors.push_back(std::move(tree.refusal()));
    return nullptr;
  }
  if ((**tree)[0].kind == JsonKind::object) return *tree;
  errors.push_back(not_an_object((**tree)[0].kind, ""));
  return nullptr;
}

std::string read_bic(JsonFields& fields, std::string_view name, bool required) {
  const auto text = fields.text(name, required);
  if (!text) return {};
  auto bic = bank_or_operator_from(*text);
  if (bic) return std::move(*bic);
  fields.refuse(name, std::move(bic.refusal()));
  return {};
}

std::optional<Currency> read_currency(JsonFields& fields, bool required) {
  const auto text = fields.text("currency", required);
  if (!text) return std::nullopt;
  auto found = currency_from(*text);
  if (found) return *found;
  fields.refuse("currency", std::move(found.refusal()));
  return std::nullopt;
}

PhoneNumber read_wallet_number(JsonFields& fields, std::string_view name, bool required,
                               const NumberPlans& plans) {
  const auto at = fields.find(name, false);
  const bool as_number = at && fields.node(*at).kind == JsonKind::number;
  const auto text = as_number ? fields.digits(name, required) : fields.text(name, required);
  if (!text) return {};
  const auto currency = fields.find("currency", false);
  auto phone =
      phone_from(*text, plans, {.currency = currency ? fields.node(*currency).text : std::string_view()});
  if (phone) return *phone;
  fields.refuse(name, std::move(phone.refusal()));
  return {};
}

PhoneNumber read_phone(JsonFields& fields, std::string_view name, bool required, const NumberPlans& plans) {
  const auto phone = read_wallet_number(fields, name, required, plans);
  auto wrong = phone ? cannot_exist(phone, plans) : std::nullopt;
  if (!wrong) return phone;
  fields.refuse(name, std::move(*wrong));
  return {};
}

std::optional<Money> read_amount(JsonFields& fields, std::optional<Currency> in) {
  const auto text = fields.digits("amount", true);
  if (!text) return std::nullopt;
  // Without its currency we can say only whether it is an amount at all.
  auto money = positive_amount(*text, in.value_or(Currency{}));
  if (money && in) return *money;
  if (!money && (in || money.refusal().code == Errc::invalid_value))
    fields.refuse("amount", std::move(money.refusal()));
  return std::nullopt;
}

AccountId read_account_id(JsonFields& fields, std::string_view name, bool required) {
  const auto text = fields.text(name, required);
  const auto id = text ? AccountId::from(*text) : std::nullopt;
  if (text && !id)
    fields.refuse(name, {Errc::invalid_value, "", say_request("not_an_id", excerpt(*text), "acc_"),
                         say_payment("an_account_id")});
  return id.value_or(AccountId{});
}

std::optional<Date> read_date(JsonFields& fields, std::string_view name, bool required) {
  const auto text = fields.text(name, required);
  if (!text) return std::nullopt;
  const auto date = date_from(*text);
  if (!date)
    fields.refuse(name,
                  {Errc::invalid_value, "", say_order("not_a_day", excerpt(*text)), say_order("day_form")});
  return date;
}

std::optional<int> whole_of(const JsonNode& node, const std::string& pointer, int least, int most,
                            std::vector<Refusal>& errors) {
  const auto allowed = [&] { return say_request("whole_from_to", least, most); };
  if (node.kind != JsonKind::number) {
    errors.push_back({Errc::wrong_type, pointer,
                      say_request("wrong_type", name_of(node.kind), say_request("json_number")), allowed()});
    return std::nullopt;
  }
  int value = 0;
  const auto [end, error] = std::from_chars(node.text.data(), node.text.data() + node.text.size(), value);
  if (error == std::errc{} && end == node.text.data() + node.text.size() && value >= least && value <= most)
    return value;
  errors.push_back({Errc::invalid_value, pointer, say("out_of_range", excerpt(node.text)), allowed()});
  return std::nullopt;
}

std::optional<int> read_whole(JsonFields& fields, std::string_view name, bool required, int least, int most) {
  const auto at = fields.find(name, required);
  if (!at) return std::nullopt;
  std::vector<Refusal> errors;
  const auto value = whole_of(fields.node(*at), "", least, most, errors);
  for (auto& error : errors) fields.refuse(name, std::move(error));
  return value;
}

std::optional<std::uint32_t> read_array(JsonFields& fields, std::string_view name, bool required,
                                        Text allowed) {
  const auto at = fields.find(name, required);
  if (!at) return std::nullopt;
  const auto kind = fields.node(*at).kind;
  if (kind == JsonKind::array) return at;
  fields.refuse(name,
                {Errc::wrong_type, "", say_request("wrong_type", name_of(kind), say_request("json_array")),
                 std::move(allowed)});
  return std::nullopt;
}
}  // namespace settled
