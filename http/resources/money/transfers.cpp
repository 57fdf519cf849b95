// Transfers between wallets: send, refund, look up. They have other names and states
// than settlements (docs/guides/wallets.md).
#include "api/transfers.hpp"

#include "domain/settlements/kinds.hpp"
#include "domain/written/written_amount.hpp"
#include "http/call.hpp"
#include "http/json/body.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/json/json_in_payment.hpp"
#include "http/list_filter.hpp"
#include "http/resources/money/event_objects.hpp"
#include "http/resources/operating/timelines.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"

namespace settled {
namespace {
constexpr std::string_view transfers_path = "/api/v1/transfers/";

/// The client's own UUID, or the one that we gave.
std::string transfer_id(const Settlement& s) {
  return s.order.obligation_id.empty() ? to_string(s.id.uuid) : s.order.obligation_id;
}

/// `as_opened`: as the first commit left it, for a receipt, which a repeated request gets again.
void transfer_shape(Shape out, const Settlement& s, Lang lang, bool as_opened) {
  const Currency currency = s.order.amount.currency;
  const bool failed = !s.failure_code.empty() && (!as_opened || s.opened_as == Status::FAILED);
  out.named("Transfer");
  out.text("transfer_id", transfer_id(s), {.format = "uuid"});
  out.text("id", s.id.text());
  out.text("status", as_opened ? public_state(s.opened_as) : public_state(s),
           {.says = "REFUNDED: the whole amount was given back.",
            .one_of = "VALIDATING|PENDING|PROCESSING|CONFIRMED|FAILED|EXPIRED|CANCELLED|REFUNDED"});
  out.text("sender_msisdn", s.order.payer.phone ? s.order.payer.phone.text() : "", {.as = "Msisdn"});
  out.text("receiver_msisdn", s.order.payee.phone ? s.order.payee.phone.text() : "", {.as = "Msisdn"});
  out.amount("amount", s.order.amount.minor, currency);
  out.currency(currency);
  out.amount("fee", failed || (!as_opened && s.compensated_by) ? 0 : s.fee, currency);
  out.text("fee_paid_by", s.payee_pays_fee ? "receiver" : "sender", {.one_of = "sender|receiver"});
  out.only_if(!s.order.purpose.empty()).text("purpose", s.order.purpose);
  out.only_if(s.order.flow == Flow::refund).text("refund_of", s.order.parent.text());
  out.only_if(!as_opened).amount("refunded", s.refunded, currency);
  outcome_row(out.only_if(!as_opened), outcome_of(s));
  stage_row(out.only_if(!as_opened), stage_of(outcome_of(s), s));
  payment_actions_row(out.only_if(!as_opened), s,
                      public_state(s) == "CONFIRMED" && s.order.flow != Flow::refund);
  out.time("created_at", s.created_at);
  failure_row(out, failed, s, lang);
  links_row(out, std::string(transfers_path) + s.id.text());
}

/// A transfer that failed was recorded, and yet no money moved. So the client gets an error, with its id.
Response answer_to(const Submission& submission, const PendingRequest& asker) {
  const Lang lang = asker.lang;
  const auto seen = as_seen(asker.viewer, submission.settlement);
  const Settlement& s = seen;
  if (s.opened_as == Status::FAILED) {
    const Refusal why{errc_from(s.failure_code).value_or(Errc::internal), "/amount",
                      verbatim(detail_in(lang, s, s.failure_detail))};
    Problem problem = problem_of(why, MoneyState::none);
    problem.existing_id = s.id.text();
    return problem_response(problem, {lang, s.trace_id});
  }
  auto response = json_response(s.opened_as == Status::COMPLETED ? 201 : 202);
  response.headers.emplace_back("Location", std::string(transfers_path) + s.id.text());
  if (submission.kind == Submission::Kind::replayed) mark_replayed(response);
  response.body = shaped(transfer_shape, s, lang, true);
  return response;
}

void add_order(Call& call, NewOrders& orders, std::string key, SettlementOrder order) {
  orders.orders.caller = call.acting();
  orders.orders.orders.push_back(
      new_transfer(call.client(), std::move(order), std::move(key), call.request.trace_id));
  orders.answer = answer_to;
}

struct TransferRequest {
  SettlementOrder order;
  std::optional<std::string> amount_without_currency;
};

TransferRequest transfer_body(Body& in, const NumberPlans& plans) {
  in.named("NewTransfer");
  SettlementOrder order{.flow = Flow::transfer};
  if (const auto id = in.text(
          "transfer_id", false,
          {.says = "Your own id. A wallet pays each one once. With it, the Idempotency-Key may be left out.",
           .format = "uuid"})) {
    if (const auto uuid = uuid_from(*id))
      order.obligation_id = to_string(*uuid);
    else
      in.refuse("transfer_id", Errc::invalid_value, say_account("not_a_uuid", excerpt(*id)),
                say_account("uuid_form"));
  }
  order.payer.phone = in.wallet_number("sender_msisdn", true, plans);
  order.payee.phone = in.wallet_number("receiver_msisdn", true, plans);
  std::optional<std::string> bare_amount;
  if (in.given("currency")) {
    order.amount = in.money();
  } else {
    bare_amount = in.digits("amount", true, {.as = "Amount"});
    in.currency(false,
                "May be left out if each of the two numbers has one wallet here, in the same currency.");
  }
  order.purpose = in.line("purpose", false, 1, 140).value_or("");
  if (order.payee.phone && order.payer.phone == order.payee.phone)
    in.refuse("receiver_msisdn", Errc::same_bank, say_account("same_wallet", order.payee.phone.text()),
              say_account("two_numbers"));
  return {std::move(order), std::move(bare_amount)};
}

Task with_implied_currency(const Call& call, const std::string& key, const TransferRequest& request) {
  const ReadImpliedCurrency question{request.order.payer.phone, request.order.payee.phone,
                                     call.acting().client, key, call.client().only_owner()};
  return [=, client = call.request.client](FrontContext context, const PendingPtr& asker) {
    context.ask<ImpliedCurrency>(
        &FrontActors::reader, question, asker, [=](PendingRequest& t, const ImpliedCurrency& found) {
          if (!found.currency)
            return t.decline({Errc::missing_field, "/currency", say_account("no_implied_currency"),
                              verbatim("XOF, GHS, …")});
          auto amount = positive_amount(request.amount_without_currency.value(), *found.currency);
          if (!amount) {
            amount.refusal().field = "/amount";
            return t.decline(std::move(amount.refusal()));
          }
          SettlementOrder order = request.order;
          order.amount = *amount;
          NewSettlement& draft = t.orders->orders.orders.at(0);
          draft = new_transfer(*client, std::move(order), key, draft.trace_id);
          t.begin(context);
        });
  };
}

void send(Call& call, NewOrders& orders) {
  auto in = read_body<transfer_body>(call, call.plans);
  if (!in) return;
  std::string key = in->order.obligation_id;
  if (key.empty() || call.request.header("idempotency-key")) {
    auto header = idempotency_key_of(call.request);
    if (!header) return call.errors.push_back(std::move(header.refusal()));
    key = std::move(*header);
  }
  if (in->amount_without_currency) orders.complete = with_implied_currency(call, key, *in);
  add_order(call, orders, std::move(key), std::move(in->order));
}

/// In a path, a transfer has its id or its UUID.
std::optional<Uuid> transfer_in_path(Call& call) {
  if (const auto uuid = uuid_from(call.slot())) return uuid;
  const auto id = id_in_path<SettlementId>(call);
  return id ? std::optional(id->uuid) : std::nullopt;
}

void refund(Call& call, NewOrders& orders) {
  const auto original = transfer_in_path(call);
  auto in = read_body<refund_body>(call, Flow::refund);
  if (!in || !original) return;
  in->parent = {*original};
  add_order(call, orders, *idempotency_key_of(call.request), std::move(*in));
}

WithTransfer show_transfer_to(const PendingPtr& asker) {
  return [asker](const Settlement& s) { answer_with(*asker, 200, transfer_now_shape, s, asker->viewer); };
}

Task show_transfer(Call& call) {
  query_of(call);
  const auto uuid = transfer_in_path(call);
  if (!uuid) return {};
  return [id = *uuid, caller = call.caller()](FrontContext context, const PendingPtr& asker) {
    find_transfer(context, asker, caller, id, show_transfer_to(asker));
  };
}

Task stop_transfer(Call& call) {
  const auto id = id_in_path<SettlementId>(call);
  auto reason = id ? body_of(call, parse_cancellation(call.request.body)) : std::nullopt;
  if (!reason) return {};
  return [request = CancelSettlement{call.acting(), *id, std::move(*reason)}](FrontContext context,
                                                                              const PendingPtr& asker) {
    cancel_transfer(context, asker, request, show_transfer_to(asker));
  };
}

Task list_transfers(Call& call) {
  const auto query =
      query_of(call, with_filter({"sender_msisdn", "receiver_msisdn", "currency", "limit", "cursor"}));
  if (!query) return {};
  ListSettlements question;
  only_transfers_of(call.viewer(), question);
  if (const auto phone = phone_filter(call, *query, "sender_msisdn")) question.from_bank = phone.text();
  if (const auto phone = phone_filter(call, *query, "receiver_msisdn")) question.to_bank = phone.text();
  add_filter(
      call, *query, [](Flow flow) { return flow == Flow::refund ? "refund" : "transfer"; }, question);
  question.currency = currency_filter(call, *query);
  question.limit = limit_of(call, *query);
  question.before = cursor_of(call, *query);
  return search<SettlementPage>(
      std::move(question),
      [](PendingRequest& asker, const SettlementPage& page) {
        answer_page(asker, page.items, page.next, with(transfer_now_shape, asker.viewer));
      },
      say_request("also_number"));
}

}  // namespace

void transfer_now_shape(Shape out, const Settlement& transfer, const Viewer& viewer) {
  transfer_shape(out, as_seen(viewer, transfer), viewer.lang, false);
}

Resource transfer_resource() {
  return {.shapes = {described<transfer_body>, described<refund_body>, described<transfer_shape>},
          .routes = {
              {.method = "POST",
               .pattern = "/api/v1/transfers",
               .summary = "Send money from one wallet to another",
               .needs = Scope::transfers_write,
               .control = Control::own_money,
               .moves_money = true,
               .key_in_body = true,
               .body = "NewTransfer",
               .status = 201,
               .answer = "Transfer",
               .parameters = {"traceparent"},
               .refusals =
                   with_amount({Errc::idempotency_key_missing, Errc::idempotency_mismatch, Errc::same_bank,
                                Errc::unknown_account, Errc::account_closed, Errc::account_unavailable,
                                Errc::insufficient_funds, Errc::amount_below_min, Errc::amount_above_max,
                                Errc::risk_refused, Errc::operator_funds, Errc::bank_suspended}),
               .other_answers = {{202, "Recorded, and in review", "Transfer"}},
               .read_orders = send},
              {.method = "GET",
               .pattern = "/api/v1/transfers",
               .summary = "Transfers and refunds, newest first",
               .needs = Scope::transfers_read,
               .answer = "[Transfer]",
               .parameters = with_filter({"sender_msisdn", "receiver_msisdn", "currency"}),
               .refusals = {Errc::search_too_long},
               .read = list_transfers,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/transfers/{id}",
               .summary = "One transfer, by its id or its transfer_id",
               .needs = Scope::transfers_read,
               .answer = "Transfer",
               .refusals = {Errc::not_found, Errc::search_too_long},
               .read = show_transfer},
              {.method = "GET",
               .pattern = "/api/v1/transfers/{id}/timeline",
               .summary = "Everything that happened to a transfer",
               .needs = Scope::transfers_read,
               .answer = "Timeline",
               .parameters = {"limit", "cursor"},
               .refusals = {Errc::not_found},
               .read = read_timeline<SettlementId>},
              {.method = "POST",
               .pattern = "/api/v1/transfers/{id}/refund",
               .summary = "Give a transfer back, in full or in part",
               .needs = Scope::transfers_write,
               .control = Control::own_money,
               .moves_money = true,
               .body = "Refund",
               .status = 201,
               .answer = "Transfer",
               .refusals = with_amount(with_key(
                   {Errc::not_found, Errc::illegal_transition, Errc::already_resolved, Errc::amount_above_max,
                    Errc::currency_mismatch, Errc::insufficient_funds, Errc::blocked_party})),
               .read_orders = refund},
              {.method = "POST",
               .pattern = "/api/v1/transfers/{id}/cancel",
               .summary = "Cancel a transfer that is held or waits",
               .needs = Scope::transfers_write,
               .control = Control::free,
               .body = Route::cancellation,
               .answer = "Transfer",
               .refusals = {Errc::not_found, Errc::illegal_transition, Errc::already_resolved},
               .read = stop_transfer},
          }};
}
}  // namespace settled
