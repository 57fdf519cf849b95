#include "http/resources/payouts/payout_body.hpp"

#include "domain/beneficiaries/bank_account.hpp"
#include "domain/beneficiaries/bank_directory.hpp"
#include "domain/payouts/beneficiary.hpp"
#include "domain/settlements/order_fields.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/utf8.hpp"

namespace settled {
namespace {

/// Without the blanks around it; empty if it is absent or wrong.
std::string words_of(JsonFields& fields, std::string_view name, bool required, std::size_t most) {
  const auto given = fields.line(name, required, required ? 1 : 0, most);
  std::string words(without_outer_blanks(given.value_or("")));
  if (given && required && words.empty()) fields.refuse(name, {Errc::missing_field, "", say("field_empty")});
  return words;
}

PartyId account_at_bank(JsonFields& fields) {
  const bool has_iban = fields.find("iban", false).has_value();
  if (has_iban == fields.find("account_number", false).has_value()) {
    fields.refuse("iban", {has_iban ? Errc::invalid_value : Errc::missing_field, "",
                           say_payout("iban_or_number"), say_payout("one_account")});
    return {};
  }
  const char* name = has_iban ? "iban" : "account_number";
  const auto text = fields.text(name, true);
  if (!text) return {};
  const auto account = has_iban ? party_id_from(IdType::IBAN, *text) : bank_account_from(*text);
  if (!account) fields.refuse(name, account.refusal());
  return account ? *account : PartyId{};
}

void read_beneficiary(const JsonTree& tree, std::uint32_t at, SettlementOrder& order,
                      std::vector<Refusal>& errors) {
  if (tree[at].kind != JsonKind::object)
    return errors.push_back(not_an_object(tree[at].kind, "/beneficiary"));
  JsonFields fields(
      tree, at, "/beneficiary",
      {"name", "iban", "account_number", "bank", "clearing_number", "street", "postcode", "town", "country"},
      errors);
  order.payee.name = words_of(fields, "name", true, 140);
  order.payee.id = account_at_bank(fields);
  order.payee.bank = read_bic(fields, "bank", false);
  const auto& code = order.payout.clearing_number =
      compact_number(words_of(fields, "clearing_number", false, 35));
  if (code.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789") != code.npos)
    fields.refuse("clearing_number",
                  {Errc::invalid_value, "", say("not_allowed", excerpt(code)), verbatim("A-Z, 0-9")});
  const PostalAddress address{words_of(fields, "street", false, 70), words_of(fields, "postcode", false, 16),
                              words_of(fields, "town", false, 35), words_of(fields, "country", false, 70)};
  if (auto wrong = address.country.empty() ? std::nullopt : check_country_code(address.country))
    fields.refuse("country", std::move(*wrong));
  order.payout.address = address.stored();
}

/// A field that orders between banks have, too. False: it is absent.
bool read_as_in_orders(JsonFields& fields, std::string_view name, SettlementOrder& order) {
  const auto text = fields.text(name, false);
  if (auto wrong = text ? order_field(name).read(order, *text) : std::nullopt)
    fields.refuse(name, std::move(*wrong));
  return text.has_value();
}

void read_own_data(JsonFields& fields, const JsonTree& tree, SettlementOrder& order) {
  const auto at = fields.find("metadata", false);
  if (!at) return;
  if (tree[*at].kind != JsonKind::object) return fields.refuse("metadata", not_an_object(tree[*at].kind, ""));
  std::string text;
  append_json(text, tree, *at);
  if (auto wrong = order_field("metadata").read(order, text)) fields.refuse("metadata", std::move(*wrong));
}

}  // namespace

Parsed<SettlementOrder> parse_payout(std::string& body) {
  static const std::vector<std::string_view> known{"account",         "beneficiary", "amount", "currency",
                                                   "purpose",         "reference",   "method", "priority",
                                                   "settlement_date", "metadata",    "again"};
  const auto read = [](JsonFields& fields, const JsonTree& tree, std::vector<Refusal>& errors) {
    SettlementOrder order{.flow = Flow::payout_slice};
    order.payer.account = read_account_id(fields, "account", true);
    if (const auto at = fields.find("beneficiary", true)) read_beneficiary(tree, *at, order, errors);
    if (const auto money = read_amount(fields, read_currency(fields))) order.amount = *money;
    order.obligation_id = words_of(fields, "reference", false, 64);
    for (const char* name : {"purpose", "priority", "settlement_date"})
      read_as_in_orders(fields, name, order);
    if (!read_as_in_orders(fields, "method", order) && errors.empty()) order.method = usual_method(order);
    read_own_data(fields, tree, order);
    order.allow_repeat = fields.boolean("again").value_or(false);
    return order;
  };
  return parse_object<SettlementOrder>(body, known, read);
}

Parsed<Correction> parse_correction(std::string& body) {
  const auto read = [](JsonFields& fields, const JsonTree& tree, std::vector<Refusal>& errors) -> Correction {
    SettlementOrder given;
    if (const auto at = fields.find("beneficiary", false)) read_beneficiary(tree, *at, given, errors);
    read_as_in_orders(fields, "purpose", given);
    const bool has_method = read_as_in_orders(fields, "method", given);
    return [given, has_method](SettlementOrder& order) {
      const auto country = country_of_account(order);
      if (given.payee.id) {
        order.payee = given.payee;
        order.payout = given.payout;
      }
      if (!given.purpose.empty()) order.purpose = given.purpose;
      if (has_method)
        order.method = given.method;
      else if (country != country_of_account(order))
        order.method = usual_method(order);
    };
  };
  return parse_object<Correction>(body, {"beneficiary", "purpose", "method"}, read);
}
}  // namespace settled
