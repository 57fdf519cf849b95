// Payouts to accounts at banks, and their dead letters (docs/guides/payouts.md).
#include "api/payouts.hpp"

#include "api/accounts.hpp"
#include "http/answers.hpp"
#include "http/call.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/list_filter.hpp"
#include "http/resources/operating/timelines.hpp"
#include "http/resources/payouts/payout_body.hpp"
#include "http/resources/payouts/payout_json.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/payments.hpp"

namespace settled {
namespace {

void answer_new_payout(FrontContext context, const PendingPtr& asker, const Submission& submission) {
  const SettlementPtr first = as_seen(asker->viewer, submission.settlement);
  const auto id = first->order.payout.id.text();
  if (failed_at_once(*asker, first, id)) return;
  const auto patience = asker->orders->wait;
  const auto answer = [=, replayed = submission.kind == Submission::Kind::replayed](const PayoutView* now) {
    auto response = json_response(now && !open_slice_of(*now) ? 200 : 202);
    response.headers.emplace_back("Location", "/api/v1/payouts/" + id);
    if (now && patience)
      response.headers.emplace_back("Preference-Applied", "wait=" + std::to_string(patience->count()));
    if (replayed) mark_replayed(response);
    response.body = now ? shaped(payout_shape, *now, asker->viewer) : shaped(payout_receipt_shape, first);
    asker->answer(std::move(response));
  };
  if (!patience) return answer(nullptr);
  await_payout(context, asker, first->id, std::chrono::steady_clock::now() + *patience, answer);
}

void order_payout(Call& call, NewOrders& orders) {
  auto in = read_body<payout_body>(call);
  if (!in) return;
  orders.orders.caller = call.acting();
  orders.orders.orders.push_back(
      new_payout(call.viewer(), std::move(*in), *idempotency_key_of(call.request), call.request.trace_id));
  orders.wait = preferred_wait(call.request);
  orders.reply = answer_new_payout;
}

WithPayout shown_to(const PendingPtr& asker, int status = 200) {
  return [=](const PayoutView& payout) { answer_with(*asker, status, payout_shape, payout, asker->viewer); };
}

/// A payout is also found by the id of a slice.
Uuid payout_in_path(Call& call) {
  if (const auto slice = SettlementId::from(call.slot())) return slice->uuid;
  return id_in_path<PayoutId>(call).value_or(PayoutId{}).uuid;
}

Task show_payout(Call& call) {
  query_of(call);
  return [id = payout_in_path(call)](FrontContext context, const PendingPtr& asker) {
    find_payout(context, asker, id, shown_to(asker));
  };
}

Task payout_timeline(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  return [id = payout_in_path(call), after = number_cursor_of(call, *query), limit = limit_of(call, *query)](
             FrontContext context, const PendingPtr& asker) {
    find_payout(context, asker, id, [=](const PayoutView& payout) {
      context.ask<EventPage>(&FrontActors::payouts,
                             ReadPayoutTimeline{payout.front().settlement().order.payout.id, after, limit},
                             asker, answer_timeline);
    });
  };
}

Task stop_payout(Call& call) {
  const auto id = id_in_path<PayoutId>(call);
  const auto reason = body_of(call, parse_cancellation(call.request.body));
  if (!id || !reason) return {};
  return [request = CancelSettlement{call.acting(), {id->uuid}, *reason}](FrontContext context,
                                                                          const PendingPtr& asker) {
    cancel_payout(context, asker, request, shown_to(asker));
  };
}

Task list_payouts(Call& call) {
  const auto query = query_of(call, with_filter({"account", "reference", "limit", "cursor"}));
  if (!query) return {};
  const ListPayouts question{
      .only_owner = call.viewer().owner,
      .account = {id_in_query<AccountId>(call, *query, "account", say_payment("an_account_id"))},
      .reference = (*query)["reference"],
      .before = cursor_of(call, *query),
      .limit = limit_of(call, *query),
      .filter = filter_of(call, *query, "payout")};
  return ask_for_much<PayoutPage>(
      &FrontActors::payouts, question, [](PendingRequest& asker, const PayoutPage& page) {
        answer_page(asker, page.items, page.next, with(payout_shape, asker.viewer));
      });
}

Task list_beneficiaries(Call& call) {
  const auto query = query_of(call, {"name", "limit", "cursor"});
  const auto id = id_in_path<AccountId>(call);
  if (!query || !id) return {};
  const ListBeneficiaries question{*id, (*query)["name"], call.viewer().owner, cursor_of(call, *query),
                                   limit_of(call, *query)};
  return [question](FrontContext context, const PendingPtr& asker) {
    find_account(context, asker, question.account, [=](const Account&) {
      context.ask<SlicePage>(&FrontActors::payouts, question, asker, answer_slices);
    });
  };
}

Task list_dead_letters(Call& call) {
  const auto query = query_of(call, {"limit", "cursor"});
  if (!query) return {};
  return ask<SlicePage>(&FrontActors::payouts,
                        ListDeadLetters{call.viewer().owner, cursor_of(call, *query), limit_of(call, *query)},
                        answer_slices);
}

Task replay(Call& call) {
  const auto id = id_in_path<SettlementId>(call);
  const auto correction = read_body<correction_body>(call);
  if (!id || !correction) return {};
  return [request = Replay{call.acting(), *id, *correction, call.request.trace_id}](FrontContext context,
                                                                                    const PendingPtr& asker) {
    replay_dead_letter(context, asker, request, shown_to(asker, 202));
  };
}

Task dismiss(Call& call) {
  const auto id = id_in_path<SettlementId>(call);
  const auto reason = body_of(call, parse_cancellation(call.request.body));
  if (!id || !reason) return {};
  return [request = CancelSettlement{call.acting(), *id, *reason}](FrontContext context,
                                                                   const PendingPtr& asker) {
    dismiss_dead_letter(context, asker, request, shown_to(asker));
  };
}

std::vector<Errc> with_payout(std::vector<Errc> own) {
  own.insert(own.end(),
             {Errc::unknown_account, Errc::account_closed, Errc::account_unavailable, Errc::currency_mismatch,
              Errc::unknown_bank, Errc::bank_suspended, Errc::no_rail, Errc::insufficient_funds,
              Errc::operator_funds, Errc::amount_below_min, Errc::amount_above_max, Errc::risk_refused});
  return own;
}

}  // namespace

Resource payout_resource() {
  return {.shapes = {described<payout_body>, described<correction_body>, described<payout_receipt_shape>,
                     described<payout_shape>},
          .routes = {
              {.method = "POST",
               .pattern = "/api/v1/payouts",
               .summary = "Pay to an account at a bank",
               .needs = Scope::transfers_write,
               .control = Control::own_money,
               .moves_money = true,
               .body = "NewPayout",
               .status = 202,
               .answer = "Payout",
               .parameters = {"Prefer", "traceparent"},
               .refusals =
                   with_amount(with_key(with_payout({Errc::illegal_transition, Errc::obligation_exists}))),
               .other_answers = {{200, "With Prefer: wait, the final state", "Payout"}},
               .read_orders = order_payout},
              {.method = "GET",
               .pattern = "/api/v1/payouts",
               .summary = "Payouts, newest first",
               .needs = Scope::transfers_read,
               .answer = "[Payout]",
               .parameters = with_filter({"account", "own_reference"}),
               .refusals = {Errc::search_too_long},
               .read = list_payouts,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/payouts/{id}",
               .summary = "One payout with its parts",
               .needs = Scope::transfers_read,
               .answer = "Payout",
               .refusals = {Errc::not_found},
               .read = show_payout},
              {.method = "GET",
               .pattern = "/api/v1/payouts/{id}/timeline",
               .summary = "Everything that happened to the parts of a payout",
               .needs = Scope::transfers_read,
               .answer = "Timeline",
               .parameters = {"limit", "cursor"},
               .refusals = {Errc::not_found},
               .read = payout_timeline},
              {.method = "POST",
               .pattern = "/api/v1/payouts/{id}/cancel",
               .summary = "Cancel the parts that have not been sent",
               .needs = Scope::transfers_write,
               .control = Control::free,
               .body = Route::cancellation,
               .answer = "Payout",
               .refusals = {Errc::not_found, Errc::already_resolved, Errc::illegal_transition},
               .read = stop_payout},
              {.method = "GET",
               .pattern = "/api/v1/accounts/{id}/beneficiaries",
               .summary = "Whom an account has paid at banks: the last part to each, newest first",
               .needs = Scope::transfers_read,
               .answer = "[Slice]",
               .parameters = {"name_part"},
               .refusals = {Errc::not_found, Errc::search_too_long},
               .read = list_beneficiaries,
               .answered_by = AnsweredBy::any_node},
              {.method = "GET",
               .pattern = "/api/v1/dead-letters",
               .summary = "Slices that no bank has paid, or that have come back, newest first",
               .needs = Scope::transfers_read,
               .answer = "[Slice]",
               .refusals = {Errc::search_too_long},
               .read = list_dead_letters,
               .answered_by = AnsweredBy::any_node},
              {.method = "POST",
               .pattern = "/api/v1/dead-letters/{id}/replay",
               .summary = "Correct a failed payout and send it again, once",
               .needs = Scope::transfers_write,
               .control = Control::own_money,
               .body = "PayoutCorrection",
               .status = 202,
               .answer = "Payout",
               .refusals = with_payout({Errc::not_found, Errc::already_resolved, Errc::illegal_transition}),
               .read = replay},
              {.method = "POST",
               .pattern = "/api/v1/dead-letters/{id}/dismiss",
               .summary = "Take a failed payout off the list: it is not to be paid",
               .needs = Scope::transfers_write,
               .control = Control::free,
               .body = Route::cancellation,
               .answer = "Payout",
               .refusals = {Errc::not_found, Errc::already_resolved, Errc::illegal_transition},
               .read = dismiss},
          }};
}
}  // namespace settled
