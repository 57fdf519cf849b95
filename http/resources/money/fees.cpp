// What a payment would cost.
#include "domain/wallets/fees.hpp"

#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/body.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

namespace settled {
namespace {
struct QuoteRequest {
  Money amount;
  Charged what = Charged::transfer;
  std::string merchant = {};
};

std::optional<Charged> charged_for(std::string_view type) {
  if (type == "wallet_transfer") return Charged::transfer;
  if (type == "collect") return Charged::collection;
  if (type == "disburse" || type == "payout") return Charged::payout;
  if (type == "transfer") return Charged::between_operators;
  if (type == "receive") return Charged::incoming;
  return std::nullopt;
}

QuoteRequest quote_body(Body& in) {
  in.named("QuoteRequest");
  const auto what =
      in.choice("type", false, charged_for, "wallet_transfer, collect, disburse, transfer, payout, receive",
                {"wallet_transfer: between two wallets here. payout: to a bank. The others are the types of "
                 "a payment over operators. Left out: wallet_transfer."});
  QuoteRequest request{in.money()};
  request.what = what.value_or(request.what);
  request.merchant =
      in.line("merchant", false, 1, 64, {"For the institution: whose prices apply. A merchant gets its own."})
          .value_or("");
  return request;
}

void quote_shape(Shape out, const Money& asked, const Fee& fee) {
  out.named("Quote");
  out.money(asked);
  out.amount("fee", fee.minor, asked.currency);
  out.amount("tax", fee.tax, asked.currency, {"A part of the fee."});
  out.text("fee_paid_by", fee.payee_pays ? "receiver" : "sender", {.one_of = "sender|receiver"});
  out.amount("sender_pays", fee.payee_pays ? asked.minor : must_add(asked.minor, fee.minor), asked.currency);
  out.amount("receiver_gets", fee.payee_pays ? asked.minor - fee.minor : asked.minor, asked.currency);
}

Task quote(Call& call) {
  auto request = read_body<quote_body>(call);
  if (!request) return {};
  if (!call.acting().participant.empty()) request->merchant = call.acting().participant;
  return ask<RecordsFound>(
      &FrontActors::ledger,
      ReadRecords{std::string(fee_schedule_type.name),
                  fee_schedule_name(request->amount.currency, request->what, request->merchant)},
      [request = *request, now = call.now](PendingRequest& asker, const RecordsFound& found) {
        const auto owner =
            whose_price(found.records, request.amount.currency, now, request.what, request.merchant);
        const auto fee = fee_for(found.records, request.amount, now, request.what, owner);
        if (!fee) return asker.refuse(problem_of(fee.refusal(), MoneyState::none));
        answer_with(asker, 200, quote_shape, request.amount, *fee);
      });
}
}  // namespace

Resource fee_resource() {
  return {.shapes = {described<quote_body>, described<quote_shape>},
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
