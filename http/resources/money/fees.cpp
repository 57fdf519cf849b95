// What a payment would cost.
#include "domain/wallets/fees.hpp"

#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/json_values.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

namespace settled {
namespace {
struct QuoteRequest {
  Money amount;
  Charged what = Charged::transfer;
};

std::optional<Charged> charged_for(std::string_view type) {
  if (type == "wallet_transfer") return Charged::transfer;
  if (type == "collect") return Charged::collection;
  if (type == "disburse" || type == "payout") return Charged::payout;
  if (type == "transfer") return Charged::between_operators;
  return std::nullopt;
}

QuoteRequest read_quote(JsonFields& fields, const JsonTree&, std::vector<Refusal>&) {
  QuoteRequest request{read_amount(fields, read_currency(fields)).value_or(Money{})};
  read_choice(fields, "type", false, charged_for, "wallet_transfer, collect, disburse, transfer, payout",
              request.what);
  return request;
}

void append_quote(std::string& out, const Money& asked, const Fee& fee) {
  const auto show = [&](std::int64_t minor) { return format_amount(minor, asked.currency); };
  out += '{';
  append_json_member(out, "amount", show(asked.minor));
  append_json_member(out, "currency", asked.currency.code());
  append_json_member(out, "fee", show(fee.minor));
  append_json_member(out, "fee_paid_by", fee.payee_pays ? "receiver" : "sender");
  append_json_member(out, "sender_pays",
                     show(fee.payee_pays ? asked.minor : must_add(asked.minor, fee.minor)));
  append_json_member(out, "receiver_gets", show(fee.payee_pays ? asked.minor - fee.minor : asked.minor));
  out += '}';
}

Task quote(Call& call) {
  const auto request = body_of(
      call, parse_object<QuoteRequest>(call.request.body, {"type", "amount", "currency"}, read_quote));
  if (!request) return {};
  return ask<RecordsFound>(
      &FrontActors::ledger,
      ReadRecords{std::string(fee_schedule_type.name),
                  fee_schedule_name(request->amount.currency, request->what)},
      [request = *request, now = call.now](PendingRequest& asker, const RecordsFound& found) {
        const auto fee = fee_for(found.records, request.amount, now, request.what);
        if (!fee) return asker.refuse(problem_of(fee.refusal(), MoneyState::none));
        answer_json(asker, 200, [&](std::string& out) { append_quote(out, request.amount, *fee); });
      });
}
}  // namespace

Resource fee_resource() {
  return {.schemas = R"json({
"QuoteRequest": {"type": "object", "additionalProperties": false, "required": ["amount", "currency"], "properties": {
  "type": {"enum": ["wallet_transfer", "collect", "disburse", "transfer", "payout"], "default": "wallet_transfer",
    "description": "wallet_transfer: between two wallets here. payout: to a bank. The others are the types of a payment over operators."},
  "amount": {"$ref": "#/components/schemas/Amount"}, "currency": {"$ref": "#/components/schemas/Currency"}}},
"Quote": {"type": "object", "required": ["amount", "currency", "fee", "sender_pays", "receiver_gets"], "properties": {
  "amount": {"$ref": "#/components/schemas/AmountText"}, "currency": {"$ref": "#/components/schemas/Currency"},
  "fee": {"$ref": "#/components/schemas/AmountText"}, "fee_paid_by": {"enum": ["sender", "receiver"]},
  "sender_pays": {"$ref": "#/components/schemas/AmountText"}, "receiver_gets": {"$ref": "#/components/schemas/AmountText"}}}
})json",
          .routes = {{.method = "POST",
                      .pattern = "/api/v1/fees/quote",
                      .summary = "What a payment would cost",
                      .needs = Scope::transfers_read,
                      .control = Control::free,
                      .body = "QuoteRequest",
                      .answer = "Quote",
                      .refusals = with_amount({Errc::amount_below_min}),
                      .read = quote}}};
}
}  // namespace settled
