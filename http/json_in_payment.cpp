#include "http/json_in_payment.hpp"

#include "domain/bank.hpp"
#include "domain/order_fields.hpp"
#include "http/json_values.hpp"
#include "text/catalogue.hpp"
#include "text/catalogue_payments.hpp"
#include "text/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
/// Who takes part in a payment of each type. The others may not be named, because they would have no effect.
struct Type {
  std::string_view name;
  OrderKind kind;
  bool payer, payee, account;
};
constexpr std::array<Type, 3> types{{{"collect", OrderKind::collection, true, false, true},
                                     {"disburse", OrderKind::payout, false, true, true},
                                     {"transfer", OrderKind::collection, true, true, false}}};

const std::vector<std::string_view> payment_fields{
    "type",           "amount",  "currency",  "payer_msisdn", "payee_msisdn", "payer_operator",
    "payee_operator", "account", "reference", "description",  "device",       "metadata"};

const Type* read_type(JsonFields& fields) {
  const auto text = fields.text("type", true);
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
    fields.refuse(
        name, {Errc::invalid_value, "", say_payment("not_of_this_type", type->name), say("leave_it_out")});
  return false;
}

std::string read_operator(JsonFields& fields, std::string_view name) {
  const auto text = fields.text(name, false);
  if (!text || operator_code(*text)) return std::string(text.value_or(""));
  fields.refuse(name, {Errc::invalid_value, "", say_payment("not_an_operator_code", excerpt(*text)),
                       say_payment("operator_code_form")});
  return {};
}

AccountId read_account(JsonFields& fields, bool required) {
  const auto text = fields.text("account", required);
  if (!text) return {};
  if (const auto id = AccountId::from(*text)) return *id;
  fields.refuse("account", {Errc::invalid_value, "", say("not_an_id", excerpt(*text), "acc_"),
                            say_payment("an_account_id")});
  return {};
}

/// The client's own data. The device has a field of its own, because the rules against fraud read it.
void read_metadata(JsonFields& fields, const JsonTree& tree, SettlementOrder& order,
                   std::vector<Refusal>& errors) {
  std::string text = "{";
  if (const auto device = fields.line("device", false, 1, 64)) append_json_member(text, "device", *device);
  if (const auto at = fields.find("metadata", false)) {
    const JsonNode& own = tree[*at];
    if (own.kind != JsonKind::object)
      return fields.refuse("metadata",
                           {Errc::wrong_type, "", say("wrong_type", name_of(own.kind), say("json_object")),
                            say("own_object")});
    for (auto i = *at + 1; i < own.end; i = tree[i].end) {
      if (tree[i].key == "device")
        errors.push_back({Errc::invalid_value, "/metadata/device", say_payment("device_has_a_field"),
                          say_payment("device_beside_metadata")});
      append_json_name(text, tree[i].key);
      append_json(text, tree, i);
    }
  }
  if (auto wrong = order_field("metadata").read(order, text + '}'))
    fields.refuse("metadata", std::move(*wrong));
}

SettlementOrder read_payment(JsonFields& fields, const JsonTree& tree, std::vector<Refusal>& errors) {
  const Type* type = read_type(fields);
  SettlementOrder order;
  if (type) order.kind = type->kind;
  if (const auto money = read_amount(fields, read_currency(fields))) order.amount = *money;
  if (takes_part(fields, "payer_msisdn", type, type && type->payer))
    order.payer_phone = read_phone(fields, "payer_msisdn", type != nullptr);
  if (takes_part(fields, "payee_msisdn", type, type && type->payee))
    order.payee_phone = read_phone(fields, "payee_msisdn", type != nullptr);
  if (takes_part(fields, "payer_operator", type, type && type->payer))
    order.from_bank = read_operator(fields, "payer_operator");
  if (takes_part(fields, "payee_operator", type, type && type->payee))
    order.to_bank = read_operator(fields, "payee_operator");
  if (takes_part(fields, "account", type, type && type->account))
    order.account = read_account(fields, type != nullptr);
  if (order.payer_phone && order.payer_phone == order.payee_phone)
    fields.refuse("payee_msisdn",
                  {Errc::same_bank, "", say("same_wallet", order.payee_phone.text()), say("two_numbers")});
  order.obligation_id = fields.line("reference", false, 1, 64).value_or("");
  order.purpose = fields.line("description", false, 1, 140).value_or("");
  read_metadata(fields, tree, order, errors);
  return order;
}

std::vector<SettlementOrder> read_payments(const JsonTree& tree, JsonFields& all,
                                           std::vector<Refusal>& errors) {
  const auto allowed = say_payment("array_of_payments", what_if_payments_max);
  const auto list = read_array(all, "payments", false, allowed);
  if (!list) return {};
  if (all.find("last", false))
    all.refuse("last", {Errc::invalid_value, "", say_payment("last_or_payments"), say("leave_it_out")});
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
    payments.push_back(read_payment(fields, tree, errors));
  }
  if (count == 0 || count > what_if_payments_max)
    all.refuse("payments", {Errc::invalid_value, "", say("out_of_range", count), allowed});
  return payments;
}

WayWeights read_weights(const JsonTree& tree, JsonFields& all, std::vector<Refusal>& errors) {
  WayWeights weights{};
  const auto at = all.find("weights", true);
  if (!at) return weights;
  if (tree[*at].kind != JsonKind::object) {
    errors.push_back(not_an_object(tree[*at].kind, "/weights"));
    return weights;
  }
  const auto before = errors.size();
  JsonFields fields(tree, *at, "/weights", {way_terms.begin(), way_terms.end()}, errors);
  for (std::size_t i = 0; i < way_terms.size(); ++i)
    weights[i] = read_whole(fields, way_terms[i], true, 0, way_weight_max).value_or(0);
  const bool none = std::all_of(weights.begin(), weights.end(), [](int weight) { return weight == 0; });
  if (none && errors.size() == before)
    errors.push_back({Errc::invalid_value, "/weights", say_payment("no_weight"), say("at_least", 1)});
  return weights;
}
}  // namespace

Parsed<SettlementOrder> parse_payment(std::string& body) {
  return parse_object<SettlementOrder>(body, payment_fields, read_payment);
}

Parsed<SettlementOrder> parse_repayment(std::string& body) {
  return parse_object<SettlementOrder>(body, {"amount", "currency", "reason"},
                                       [](JsonFields& fields, const JsonTree&, std::vector<Refusal>&) {
                                         SettlementOrder order{.kind = OrderKind::repayment};
                                         if (fields.find("amount", false) || fields.find("currency", false))
                                           if (const auto money = read_amount(fields, read_currency(fields)))
                                             order.amount = *money;
                                         order.purpose = fields.line("reason", false, 1, 140).value_or("");
                                         return order;
                                       });
}

Parsed<WhatIf> parse_what_if(std::string& body) {
  return parse_object<WhatIf>(body, {"last", "payments", "weights"},
                              [](JsonFields& fields, const JsonTree& tree, std::vector<Refusal>& errors) {
                                WhatIf in;
                                in.last = read_whole(fields, "last", false, 1, what_if_max).value_or(in.last);
                                in.weights = read_weights(tree, fields, errors);
                                in.payments = read_payments(tree, fields, errors);
                                return in;
                              });
}
}  // namespace settled
