#include "api/payouts.hpp"

#include "api/idempotency.hpp"
#include "text/catalogue/payouts.hpp"

#include <algorithm>

namespace settled {
namespace {

/// One after the other, from the last: those before it have had their turn earlier.
void cancel_slices(const FrontContext& context, const RequesterPtr& requester, CancelSettlement request,
                   std::vector<SettlementId> slices, const std::function<void()>& then) {
  if (slices.empty()) return then();
  request.id = slices.back();
  slices.pop_back();
  context.ask<ActionAnswered>(
      &FrontActors::intake, request, requester,
      [=](Requester&, const ActionAnswered&) { cancel_slices(context, requester, request, slices, then); });
}

/// Waits until this slice has ended, and then for the next open one. `parent` is the slice's earlier try.
void follow_slice(const FrontContext& context, const RequesterPtr& requester, SettlementId parent,
                  SettlementId slice, std::chrono::steady_clock::time_point until,
                  const std::function<void(const PayoutView*)>& then) {
  const auto go_on = [=](const PayoutView& payout) {
    const SliceView* open = open_slice_of(payout);
    if (!open || open->settlement().id == slice || std::chrono::steady_clock::now() >= until)
      return then(&payout);
    follow_slice(context, requester, open->settlement().order.parent, open->settlement().id, until, then);
  };
  context.await_after(parent, slice, until, [=] {
    context.ask_besides<PayoutPage>(
        &FrontActors::payouts, ListPayouts{slice.uuid}, requester,
        [=](Requester&, const PayoutPage* found) { found ? go_on(found->items.at(0)) : then(nullptr); });
  });
}

}  // namespace

NewSettlement new_payout(const Viewer& viewer, SettlementOrder order, std::string key,
                         const std::string& trace_id) {
  order.owner = viewer.owner;
  return with_digest(std::move(key), std::move(order), trace_id, &payout_digest);
}

void find_payout(const FrontContext& context, const RequesterPtr& requester, Uuid id,
                 const WithPayout& then) {
  context.ask<PayoutPage>(&FrontActors::payouts, ListPayouts{id, requester->viewer.owner}, requester,
                          [=](Requester& asker, const PayoutPage& found) {
                            if (!id || found.items.empty())
                              return asker.decline(not_found(say_payout("no_such_payout")));
                            then(found.items.front());
                          });
}

void await_payout(const FrontContext& context, const RequesterPtr& requester, SettlementId slice,
                  std::chrono::steady_clock::time_point until,
                  const std::function<void(const PayoutView*)>& then) {
  follow_slice(context, requester, {}, slice, until, then);
}

void cancel_payout(const FrontContext& context, const RequesterPtr& requester,
                   const CancelSettlement& request, const WithPayout& then) {
  const auto answer = [=](const PayoutView& now) {
    if (std::ranges::count(now, SliceState::cancelled, &SliceView::status) > 0) return then(now);
    requester->decline({open_slice_of(now) ? Errc::illegal_transition : Errc::already_resolved, "path:id",
                        say_payout("payout_has_left", now.front().settlement().order.payout.id.text()),
                        say_payout("recall_instead")});
  };
  find_payout(context, requester, request.id.uuid, [=](const PayoutView& payout) {
    std::vector<SettlementId> open;
    for (const SliceView& slice : payout)
      if (!final_status(slice.settlement().status)) open.push_back(slice.settlement().id);
    cancel_slices(context, requester, request, std::move(open),
                  [=] { find_payout(context, requester, request.id.uuid, answer); });
  });
}

void dismiss_dead_letter(const FrontContext& context, const RequesterPtr& requester, CancelSettlement request,
                         const WithPayout& then) {
  request.dismisses = true;
  find_payout(context, requester, request.id.uuid, [=](const PayoutView&) {
    context.ask<ActionAnswered>(&FrontActors::intake, request, requester,
                                [=](Requester& asker, const ActionAnswered& answer) {
                                  if (answer.refusal.code != Errc::ok) return asker.decline(answer.refusal);
                                  find_payout(context, requester, request.id.uuid, then);
                                });
  });
}

void replay_dead_letter(const FrontContext& context, const RequesterPtr& requester, const Replay& replay,
                        const WithPayout& then) {
  const SettlementId id = replay.dead_letter;
  find_payout(context, requester, id.uuid, [=](const PayoutView& payout) {
    auto order = std::ranges::find(payout, id, [](const SliceView& one) { return one.settlement().id; })
                     ->settlement()
                     .order;
    order.parent = id;
    order.payer = {.account = order.payer.account};
    order.tried.clear();
    order.settlement_date.clear();
    replay.correct(order);
    SubmitSettlements again{
        replay.caller,
        {new_payout(requester->viewer, std::move(order), "replay " + id.text(), replay.trace_id)}};
    context.ask<Submissions>(&FrontActors::intake, std::move(again), requester,
                             [=](Requester& asker, const Submissions& answer) {
                               const Submission& result = answer.results.at(0);
                               if (result.kind == Submission::Kind::refused)
                                 return asker.decline(result.refusal);
                               find_payout(context, requester, id.uuid, then);
                             });
  });
}
}  // namespace settled
