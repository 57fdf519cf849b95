#include "http/json/json_in_payment.hpp"

#include "domain/bank.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/order_fields.hpp"
#include "domain/wallets/operators.hpp"
#include "domain/wallets/providers.hpp"
#include "domain/written/written_phone.hpp"
#include "http/json/body.hpp"
#include "text/card_numbers.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/incoming.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
/// Who takes part in a payment of each type. The others may not be named, because they would have no effect.
struct Type {
  std::string_view name;
  Flow flow;
  bool payer, payee, account;
};
constexpr std::array<Type, 3> types{{{"collect", Flow::collection, true, false, true},
                                     {"disburse", Flow::disbursement, false, true, true},
                                     {"transfer", Flow::operator_collection, true, true, false}}};

const Type* read_type(Body& in) {
  // The payment document's own body has a recipient and no type.
  const bool implied = !in.given("type") && in.given("recipient_phone");
  auto name =
      in.word("type", !implied && !in.is_described(), "collect, disburse, transfer",
              {"collect: from payer_msisdn to account. disburse: from account to payee_msisdn. transfer: "
               "from payer_msisdn to payee_msisdn. Required, except with recipient_phone."});
  if (implied) name = in.given("payer_msisdn") ? "transfer" : "disburse";
  const auto* at = std::ranges::find(types, name, &Type::name);
  return at == types.end() ? nullptr : at;
}

/// True if the field has a meaning for this type, or the type is not known.
bool takes_part(Body& in, std::string_view name, const Type* type, bool Type::*part) {
  if (!type || type->*part) return true;
  if (in.given(name))
    in.refuse(name, Errc::invalid_value, say_payment("not_of_this_type", type->name),
              say_decision("leave_it_out"));
  return false;
}

std::string read_operator(Body& in, std::string_view name) {
  const auto text = in.text(name, false, {.as = "OperatorCode"});
  if (!text || operator_code(*text)) return std::string(text.value_or(""));
  in.refuse(name, Errc::invalid_value, say_payment("not_an_operator_code", excerpt(*text)),
            say_payment("operator_code_form"));
  return {};
}

/// Returns the provider's code. People's words for it count too, such as "Orange Money".
std::string read_provider(Body& in, std::string_view name, const Party& party) {
  static const std::string codes = [] {
    std::string all;
    for (const WalletProvider& one : wallet_providers()) all.append(all.empty() ? "" : ", ").append(one.code);
    return all;
  }();
  static const std::string meaning =
      "The provider of that wallet: " + codes + ". Left out: the network that has issued the number.";
  const auto text = in.text(name, false, {.says = meaning.c_str(), .like = "wave"});
  if (!text) return {};
  const WalletProvider* provider = is_provider_name(*text) ? provider_in(*text) : nullptr;
  if (!provider)
    in.refuse(name, Errc::invalid_value, say_payment("unknown_provider", excerpt(*text)), verbatim(codes));
  else if (party.id)
    in.refuse(name, Errc::invalid_value, say_payment("provider_needs_number"), say_decision("leave_it_out"));
  return provider ? std::string(provider->code) : "";
}

/// Reads an alias or an IBAN, which stands in place of the number that `number` names.
void read_id_at_pi_spi(Body& in, std::string_view name, IdType type, std::string_view number, Party& party) {
  const auto text = in.line(
      name, false, 1, 128,
      {type == IdType::ALIAS ? "An alias of PI-SPI, in place of the number. Not in a transfer."
                             : "An IBAN that PI-SPI pays, in place of the number. Only in a disbursement."});
  if (!text) return;
  auto id = party_id_from(type, *text);
  if (!id) return in.refuse(name, id.refusal());
  if (in.given(number) || party.id)
    in.refuse(party.id ? name : number, Errc::invalid_value, say_incoming("alias_or_number"),
              say_decision("leave_it_out"));
  party.id = std::move(*id);
}

/// The name of the field that has the payee's number.
std::string_view payee_field(Body& in) {
  if (in.is_described())
    in.text("recipient_phone", false,
            {"In place of payee_msisdn. Without a type, it is a disbursement, or a transfer if there is a "
             "payer_msisdn.",
             "Msisdn"});
  if (!in.given("recipient_phone")) return "payee_msisdn";
  if (in.given("payee_msisdn"))
    in.refuse("payee_msisdn", Errc::invalid_value, say_file("same_field", "recipient_phone"),
              say_decision("leave_it_out"));
  return "recipient_phone";
}

AccountId read_account(Body& in, bool required) {
  if (const auto id = AccountId::from(in.peek("user_id")); id && !in.given("account")) return *id;
  return in.account(
      "account", required,
      {.says = "Your account here: a wallet or a vostro.", .like = "acc_01m7z0wyezet59c98c00x5mgaw"});
}

/// The device has a field of its own, because the rules against fraud read it. It is kept in the metadata.
JsonObject read_device(Body& in) {
  JsonObject metadata;
  if (const auto device =
          in.line("device", false, 1, 64,
                  {"The device from which the customer pays. Rules against fraud compare it."}))
    metadata.text("device", *device);
  return metadata;
}

JsonObject read_metadata(Body& in) {
  JsonObject metadata = read_device(in);
  // In the metadata, so that the name is compared with the blocked parties.
  if (const auto name = in.line("recipient_name", false, 1, 140, {"Goes into the metadata."}))
    metadata.text("recipient_name", *name);
  if (const auto user =
          in.digits("user_id", false, {"Goes into the metadata. An id acc_… also stands for account."}))
    metadata.text("user_id", *user);
  const JsonValue* own = in.json("metadata", false, {"Your own data, at most 4096 bytes."});
  if (!own) return metadata;
  if (own->kind != JsonKind::object) {
    in.refuse("metadata", wrong_kind(own->kind, JsonKind::object, say_request("own_object")));
    return {};
  }
  for (const JsonValue& member : own->below) {
    if (member.name == "device")
      in.refuse("metadata/device", Errc::invalid_value, say_payment("device_has_a_field"),
                say_payment("device_beside_metadata"));
    if ((member.name == "recipient_name" || member.name == "user_id") && in.given(member.name))
      in.refuse("metadata/" + member.name, Errc::invalid_value, say_file("same_field", member.name),
                say_decision("leave_it_out"));
    metadata.raw(member.name, json_text(member));
  }
  return metadata;
}

void keep_metadata(Body& in, SettlementOrder& order, const JsonObject& metadata) {
  if (auto wrong = order_field("metadata").read(order, metadata.done()))
    in.refuse("metadata", std::move(*wrong));
}

std::vector<SettlementOrder> read_payments(Body& in, const NumberPlans& plans) {
  const auto allowed = say_payment("array_of_payments", what_if_payments_max);
  const auto* list = in.array("payments", false, allowed,
                              {.says = "In place of the last ones. They are not sent.",
                               .as = "NewPayment",
                               .more = R"({"minItems":1,"maxItems":1000})"});
  if (!list) return {};
  if (in.given("last"))
    in.refuse("last", Errc::invalid_value, say_payment("last_or_payments"), say_decision("leave_it_out"));
  if (list->empty() || list->size() > what_if_payments_max)
    in.refuse("payments", Errc::invalid_value, say("out_of_range", list->size()), allowed);
  std::vector<SettlementOrder> payments;
  for (std::size_t n = 0; n < list->size() && in.error_count() == 0; ++n)
    if (auto one = in.below<payment_body>(&(*list)[n], "payments/" + std::to_string(n), plans))
      payments.push_back(std::move(*one));
  return payments;
}

RouteWeights weights_body(Body& in) {
  RouteWeights weights{};
  for (std::size_t i = 0; i < route_terms.size(); ++i)
    weights[i] = in.whole(route_terms[i], true, 0, route_weight_max).value_or(0);
  return weights;
}
}  // namespace

SettlementOrder payment_body(Body& in, const NumberPlans& plans) {
  in.named("NewPayment");
  const Type* type = read_type(in);
  SettlementOrder order;
  if (type) order.flow = type->flow;
  order.amount = in.money();
  if (takes_part(in, "payer_alias", type, &Type::account) &&
      takes_part(in, "payer_alias", type, &Type::payer))
    read_id_at_pi_spi(in, "payer_alias", IdType::ALIAS, "payer_msisdn", order.payer);
  if (takes_part(in, "payer_msisdn", type, &Type::payer))
    order.payer.phone = in.phone("payer_msisdn", type && !in.given("payer_alias"), plans);
  const auto payee = payee_field(in);
  for (const auto& [name, id_type] : {std::pair("payee_alias", IdType::ALIAS), {"payee_iban", IdType::IBAN}})
    if (takes_part(in, name, type, &Type::account) && takes_part(in, name, type, &Type::payee))
      read_id_at_pi_spi(in, name, id_type, payee, order.payee);
  if (takes_part(in, payee, type, &Type::payee))
    order.payee.phone = in.phone(payee, type && !in.given("payee_alias") && !in.given("payee_iban"), plans);
  if (takes_part(in, "payer_operator", type, &Type::payer))
    order.payer.bank = read_operator(in, "payer_operator");
  if (takes_part(in, "payee_operator", type, &Type::payee))
    order.payee.bank = read_operator(in, "payee_operator");
  if (takes_part(in, "payer_provider", type, &Type::payer))
    order.payer.provider = read_provider(in, "payer_provider", order.payer);
  if (takes_part(in, "payee_provider", type, &Type::payee))
    order.payee.provider = read_provider(in, "payee_provider", order.payee);
  // At another scheme the same alias may be another person.
  if (Party& outer = outer_party(order); outer.id && outer.bank.empty()) outer.bank = pi_spi_code;
  if (takes_part(in, "account", type, &Type::account))
    (collects(order) ? order.payee : order.payer).account = read_account(in, type != nullptr);
  if (order.payer.phone && order.payer.phone == order.payee.phone)
    in.refuse(payee, Errc::same_bank, say_account("same_wallet", order.payee.phone.text()),
              say_account("two_numbers"));
  order.obligation_id = in.line("reference", false, 1, 64, {"Your own name of the payment."}).value_or("");
  order.purpose = in.line("description", false, 1, 140, {"For the customer."}).value_or("");
  keep_metadata(in, order, read_metadata(in));
  return order;
}

SettlementOrder refund_body(Body& in, Flow flow) {
  in.named("Refund");
  SettlementOrder order{.flow = flow};
  order.amount = in.money(false, "Without it: all that is left.");
  order.purpose = in.line("reason", false, 1, 140).value_or("");
  return order;
}

WhatIf what_if_body(Body& in, const NumberPlans& plans) {
  in.named("WhatIf");
  WhatIf asked;
  asked.last =
      in.whole("last", false, 1, what_if_max, {"How many payments. Left out: 1000."}).value_or(asked.last);
  asked.weights = in.object<weights_body>("weights", true).value_or(asked.weights);
  if (asked.weights == RouteWeights{})
    in.refuse("weights", Errc::invalid_value, say_payment("no_weight"), say("at_least", 1));
  asked.payments = read_payments(in, plans);
  return asked;
}

CheckoutTerms checkout_terms_body(Body& in) {
  in.named("NewPaymentToken");
  CheckoutTerms terms;
  terms.order.amount = in.money();
  terms.order.payee.account = in.account("account", true, {"The wallet that gets the money, acc_…."});
  terms.order.obligation_id = in.line("reference", false, 1, 64).value_or("");
  terms.order.purpose = without_card_numbers(in.line("description", false, 1, 140).value_or(""));
  terms.lasts_s = in.whole("expires_in_s", false, 1, 3'600, {"Left out: 900."}).value_or(terms.lasts_s);
  return terms;
}

SettlementOrder checkout_body(Body& in, const SettlementOrder& terms, const NumberPlans& plans) {
  in.named("CheckoutPayer");
  SettlementOrder order = terms;
  if (const auto written = in.text("payer_msisdn", true, {.as = "Msisdn"}))
    order.payer.phone =
        in.checked("payer_msisdn", phone_from(*written, plans, {.currency = terms.amount.currency.code()}))
            .value_or(PhoneNumber{});
  order.payer.bank = read_operator(in, "payer_operator");
  order.payer.provider = read_provider(in, "payer_provider", order.payer);
  keep_metadata(in, order, read_device(in));
  return order;
}

}  // namespace settled
