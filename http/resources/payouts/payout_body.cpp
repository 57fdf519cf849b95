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
std::string words_of(Body& in, std::string_view name, bool required, std::size_t most,
                     const About& about = {}) {
  const auto given = in.line(name, required, required ? 1 : 0, most, about);
  std::string words(without_outer_blanks(given.value_or("")));
  if (given && required && words.empty()) in.refuse(name, {Errc::missing_field, "", say("field_empty")});
  return words;
}

PartyId account_at_bank(Body& in) {
  const auto iban = in.text("iban", false, {"Or a RIB of the UEMOA."}),
             number = in.text("account_number", false);
  if (in.given("iban") == in.given("account_number")) {
    in.refuse("iban", in.given("iban") ? Errc::invalid_value : Errc::missing_field,
              say_payout("iban_or_number"), say_payout("one_account"));
    return {};
  }
  if (iban) return in.checked("iban", party_id_from(IdType::IBAN, *iban)).value_or(PartyId{});
  return number ? in.checked("account_number", bank_account_from(*number)).value_or(PartyId{}) : PartyId{};
}

/// An order that has only its payee.
SettlementOrder beneficiary_body(Body& in) {
  in.named("Beneficiary", {"An order needs name, and iban or account_number. SWIFT needs town and country."});
  SettlementOrder order;
  order.payee.name = words_of(in, "name", !in.is_described(), 140);  // answers share the schema
  order.payee.id = account_at_bank(in);
  order.payee.bank = in.bic("bank", false);
  const auto& code = order.payout.clearing_number =
      compact_number(words_of(in, "clearing_number", false, 35,
                              {"With country, it finds the bank in the directory, as an IBAN does."}));
  if (code.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789") != code.npos)
    in.refuse_word("clearing_number", code, verbatim("A-Z, 0-9"));
  const PostalAddress address{
      words_of(in, "street", false, 70), words_of(in, "postcode", false, 16), words_of(in, "town", false, 35),
      words_of(in, "country", false, 70, {.more = R"({"maxLength":null,"pattern":"^[A-Z]{2}$"})"})};
  if (auto wrong = address.country.empty() ? std::nullopt : check_country_code(address.country))
    in.refuse("country", std::move(*wrong));
  order.payout.address = address.stored();
  return order;
}

/// A field that orders between banks have, too. False: it is absent.
bool read_as_in_orders(Body& in, std::string_view name, SettlementOrder& order, const About& about) {
  const auto text = in.text(name, false, about);
  if (auto wrong = text ? order_field(name).read(order, *text) : std::nullopt)
    in.refuse(name, std::move(*wrong));
  return text.has_value();
}

void read_own_data(Body& in, SettlementOrder& order) {
  const JsonValue* own = in.json("metadata", false);
  if (!own) return;
  if (own->kind != JsonKind::object) return in.refuse("metadata", not_an_object(own->kind, ""));
  if (auto wrong = order_field("metadata").read(order, json_text(*own)))
    in.refuse("metadata", std::move(*wrong));
}

constexpr About about_purpose{.more = R"({"maxLength":140})"};
constexpr const char* payout_methods = "SWIFT|SEPA|LOCAL_ACH|MOCK";
}  // namespace

SettlementOrder payout_body(Body& in) {
  in.named("NewPayout");
  const AccountId payer = in.account("account", true, {"The wallet or vostro that pays, acc_…."});
  auto order = in.object<beneficiary_body>("beneficiary", true).value_or(SettlementOrder{});
  order.flow = Flow::payout_slice;
  order.payer.account = payer;
  order.amount = in.money();
  order.obligation_id = words_of(in, "reference", false, 64, {"Your own name for it."});
  read_as_in_orders(in, "purpose", order, about_purpose);
  read_as_in_orders(in, "priority", order, {.as = "Priority"});
  read_as_in_orders(in, "settlement_date", order, {.format = "date"});
  const bool has_method = read_as_in_orders(
      in, "method", order,
      {.says = "Left out: by the currency and the account's country.", .one_of = payout_methods});
  if (!has_method && in.error_count() == 0) order.method = usual_method(order);
  order.payout.has_usual_method = !has_method;
  read_own_data(in, order);
  order.allow_repeat =
      in.flag("again", {"Pay it although an open or paid payout has the same account, reference, amount and "
                        "beneficiary. Needed with security.controls = 2."});
  return order;
}

Correction correction_body(Body& in) {
  in.named("PayoutCorrection", {"What is left out stays."});
  auto given = in.object<beneficiary_body>("beneficiary", false).value_or(SettlementOrder{});
  read_as_in_orders(in, "purpose", given, about_purpose);
  const bool has_method = read_as_in_orders(in, "method", given, {.one_of = payout_methods});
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
}
}  // namespace settled
