#include "http/json/json_in_payment.hpp"

#include "domain/bank.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/order_fields.hpp"
#include "domain/written/written_phone.hpp"
#include "http/json/json_values.hpp"
#include "text/card_numbers.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/requests.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>
#include <functional>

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

const std::vector<std::string_view> payment_fields{
    "type",           "amount",         "currency",        "payer_msisdn",   "payee_msisdn",
    "payer_operator", "payee_operator", "account",         "reference",      "description",
    "device",         "metadata",       "recipient_phone", "recipient_name", "user_id"};

const Type* read_type(JsonFields& fields) {
  // The payment document's own body has a recipient and no type.
  const bool implied = !fields.find("type", false) && fields.find("recipient_phone", false);
  const std::string_view by_payer = fields.find("payer_msisdn", false) ? "transfer" : "disburse";
  const auto text = implied ? by_payer : fields.text("type", true);
  if (!text) return nullptr;
  const auto at =
      std::find_if(types.begin(), types.end(), [&](const Type& one) { return one.name == *text; });
  if (at != types.end()) return &*at;
  fields.refuse("type", {Errc::invalid_value, "", say("not_allowed", excerpt(*text)),
                         verbatim("collect, disburse, transfer")});
  return nullptr;
}

/// True if the field has a meaning for this type, or the type is not known.
bool takes_part(JsonFields& fields, std::string_view name, const Type* type, bool part) {
  if (!type || part) return true;
  if (fields.find(name, false))
    fields.refuse(name, {Errc::invalid_value, "", say_payment("not_of_this_type", type->name),
                         say_decision("leave_it_out")});
  return false;
}

std::string read_operator(JsonFields& fields, std::string_view name) {
  const auto text = fields.text(name, false);
  if (!text || operator_code(*text)) return std::string(text.value_or(""));
  fields.refuse(name, {Errc::invalid_value, "", say_payment("not_an_operator_code", excerpt(*text)),
                       say_payment("operator_code_form")});
  return {};
}

/// The name of the field that has the payee's number.
std::string_view payee_field(JsonFields& fields) {
  if (!fields.find("recipient_phone", false)) return "payee_msisdn";
  if (fields.find("payee_msisdn", false))
    fields.refuse("payee_msisdn", {Errc::invalid_value, "", say_file("same_field", "recipient_phone"),
                                   say_decision("leave_it_out")});
  return "recipient_phone";
}

AccountId read_account(JsonFields& fields, bool required) {
  if (const auto user = fields.find("user_id", false); user && !fields.find("account", false))
    if (const auto id = AccountId::from(fields.node(*user).text)) return *id;
  return read_account_id(fields, "account", required);
}

/// The client's own data. The device has a field of its own, because the rules against fraud read it.
void read_metadata(JsonFields& fields, const JsonTree& tree, SettlementOrder& order,
                   std::vector<Refusal>& errors) {
  std::string text = "{";
  if (const auto device = fields.line("device", false, 1, 64)) append_json_member(text, "device", *device);
  // In the metadata, so that the name is compared with the blocked parties.
  if (const auto name = fields.line("recipient_name", false, 1, 140))
    append_json_member(text, "recipient_name", *name);
  if (const auto user = fields.digits("user_id", false)) append_json_member(text, "user_id", *user);
  if (const auto at = fields.find("metadata", false)) {
    const JsonNode& own = tree[*at];
    if (own.kind != JsonKind::object)
      return fields.refuse(
          "metadata",
          {Errc::wrong_type, "", say_request("wrong_type", name_of(own.kind), say_request("json_object")),
           say_request("own_object")});
    for (auto i = *at + 1; i < own.end; i = tree[i].end) {
      if (tree[i].key == "device")
        errors.push_back({Errc::invalid_value, "/metadata/device", say_payment("device_has_a_field"),
                          say_payment("device_beside_metadata")});
      if ((tree[i].key == "recipient_name" || tree[i].key == "user_id") && fields.find(tree[i].key, false))
        errors.push_back({Errc::invalid_value, pointer_below("/metadata", tree[i].key),
                          say_file("same_field", tree[i].key), say_decision("leave_it_out")});
      append_json_name(text, tree[i].key);
      append_json(text, tree, i);
    }
  }
  if (auto wrong = order_field("metadata").read(order, text + '}'))
    fields.refuse("metadata", std::move(*wrong));
}

SettlementOrder read_payment(const NumberPlans& plans, JsonFields& fields, const JsonTree& tree,
                             std::vector<Refusal>& errors) {
  const Type* type = read_type(fields);
  SettlementOrder order;
  if (type) order.flow = type->flow;
  if (const auto money = read_amount(fields, read_currency(fields))) order.amount = *money;
  if (takes_part(fields, "payer_msisdn", type, type && type->payer))
    order.payer.phone = read_phone(fields, "payer_msisdn", type != nullptr, plans);
  const auto payee = payee_field(fields);
  if (takes_part(fields, payee, type, type && type->payee))
    order.payee.phone = read_phone(fields, payee, type != nullptr, plans);
  if (takes_part(fields, "payer_operator", type, type && type->payer))
    order.payer.bank = read_operator(fields, "payer_operator");
  if (takes_part(fields, "payee_operator", type, type && type->payee))
    order.payee.bank = read_operator(fields, "payee_operator");
  if (takes_part(fields, "account", type, type && type->account))
    (collects(order) ? order.payee : order.payer).account = read_account(fields, type != nullptr);
  if (order.payer.phone && order.payer.phone == order.payee.phone)
    fields.refuse(payee, {Errc::same_bank, "", say_account("same_wallet", order.payee.phone.text()),
                          say_account("two_numbers")});
  order.obligation_id = fields.line("reference", false, 1, 64).value_or("");
  order.purpose = fields.line("description", false, 1, 140).value_or("");
  read_metadata(fields, tree, order, errors);
  return order;
}

std::vector<SettlementOrder> read_payments(const NumberPlans& plans, const JsonTree& tree, JsonFields& all,
                                           std::vector<Refusal>& errors) {
  const auto allowed = say_payment("array_of_payments", what_if_payments_max);
  const auto list = read_array(all, "payments", false, allowed);
  if (!list) return {};
  if (all.find("last", false))
    all.refuse("last",
               {Errc::invalid_value, "", say_payment("last_or_payments"), say_decision("leave_it_out")});
  std::vector<SettlementOrder> payments;
  std::size_t count = 0;
  for (auto i = *list + 1; i < tree[*list].end; i = tree[i].end, ++count) {
    if (count >= what_if_payments_max || !errors.empty()) continue;
    const auto pointer = "/payments/" + std::to_string(count);
    if (tree[i].kind != JsonKind::object) {
      errors.push_back(not_an_object(tree[i].kind, pointer));
      continue;
    }
    JsonFields fields(tree, i, pointer, payment_fields, errors);
    payments.push_back(read_payment(plans, fields, tree, errors));
  }
  if (count == 0 || count > what_if_payments_max)
    all.refuse("payments", {Errc::invalid_value, "", say("out_of_range", count), allowed});
  return payments;
}

RouteWeights read_weights(const JsonTree& tree, JsonFields& all, std::vector<Refusal>& errors) {
  RouteWeights weights{};
  const auto at = all.find("weights", true);
  if (!at) return weights;
  if (tree[*at].kind != JsonKind::object) {
    errors.push_back(not_an_object(tree[*at].kind, "/weights"));
    return weights;
  }
  const auto before = errors.size();
  JsonFields fields(tree, *at, "/weights", {route_terms.begin(), route_terms.end()}, errors);
  for (std::size_t i = 0; i < route_terms.size(); ++i)
    weights[i] = read_whole(fields, route_terms[i], true, 0, route_weight_max).value_or(0);
  const bool none = std::all_of(weights.begin(), weights.end(), [](int weight) { return weight == 0; });
  if (none && errors.size() == before)
    errors.push_back({Errc::invalid_value, "/weights", say_payment("no_weight"), say("at_least", 1)});
  return weights;
}
}  // namespace

Parsed<SettlementOrder> parse_payment(std::string& body, const NumberPlans& plans) {
  return parse_object<SettlementOrder>(body, payment_fields, std::bind_front(read_payment, std::cref(plans)));
}

Parsed<SettlementOrder> parse_repayment(std::string& body) {
  return parse_object<SettlementOrder>(body, {"amount", "currency", "reason"},
                                       [](JsonFields& fields, const JsonTree&, std::vector<Refusal>&) {
                                         SettlementOrder order{.flow = Flow::repayment};
                                         if (fields.find("amount", false) || fields.find("currency", false))
                                           if (const auto money = read_amount(fields, read_currency(fields)))
                                             order.amount = *money;
                                         order.purpose = fields.line("reason", false, 1, 140).value_or("");
                                         return order;
                                       });
}

Parsed<WhatIf> parse_what_if(std::string& body, const NumberPlans& plans) {
  return parse_object<WhatIf>(body, {"last", "payments", "weights"},
                              [&](JsonFields& fields, const JsonTree& tree, std::vector<Refusal>& errors) {
                                WhatIf in;
                                in.last = read_whole(fields, "last", false, 1, what_if_max).value_or(in.last);
                                in.weights = read_weights(tree, fields, errors);
                                in.payments = read_payments(plans, tree, fields, errors);
                                return in;
                              });
}

Parsed<CheckoutTerms> parse_checkout_terms(std::string& body) {
  const auto read = [](JsonFields& fields, const JsonTree&, auto&) {
    CheckoutTerms terms;
    if (const auto money = read_amount(fields, read_currency(fields))) terms.order.amount = *money;
    terms.order.payee.account = read_account_id(fields, "account", true);
    terms.order.obligation_id = fields.line("reference", false, 1, 64).value_or("");
    terms.order.purpose = without_card_numbers(fields.line("description", false, 1, 140).value_or(""));
    terms.lasts_s = read_whole(fields, "expires_in_s", false, 1, 3'600).value_or(terms.lasts_s);
    return terms;
  };
  return parse_object<CheckoutTerms>(
      body, {"amount", "currency", "account", "reference", "description", "expires_in_s"}, read);
}

Parsed<SettlementOrder> parse_checkout(std::string& body, const SettlementOrder& terms,
                                       const NumberPlans& plans) {
  const auto read = [&](JsonFields& fields, const JsonTree& tree, std::vector<Refusal>& errors) {
    SettlementOrder order = terms;
    if (const auto written = fields.text("payer_msisdn", true)) {
      const auto phone = phone_from(*written, plans, {.currency = terms.amount.currency.code()});
      if (phone)
        order.payer.phone = *phone;
      else
        fields.refuse("payer_msisdn", phone.refusal());
    }
    order.payer.bank = read_operator(fields, "payer_operator");
    read_metadata(fields, tree, order, errors);
    return order;
  };
  return parse_object<SettlementOrder>(body, {"payer_msisdn", "payer_operator", "device"}, read);
}

}  // namespace settled
