// What the ledger opens when a settlement has ended and its money has to go on or back.
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "ledger/bank_reference.hpp"
#include "ledger/operations/settlement_steps.hpp"
#include "ledger/settlement_events.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/json/json_text.hpp"

namespace settled {

SettlementPtr SettlementSteps::open_successor(const SettlementPtr& ended, LedgerBatch& batch,
                                              bool booked_late) {
  auto order = successor_of(ended, booked_late);
  if (order) return open_after(ended, std::move(*order), batch);
  end_transit(ended->id, batch);
  return {};
}

void SettlementSteps::end_transit(SettlementId leg, LedgerBatch& batch) {
  if (const auto money = transit_.take(leg))
    end_break(Breaks::stuck_in_transit, money->first.uuid, std::string(runtime_client),
              "the money has arrived", batch);
}

Settlement SettlementSteps::follower_of(const Settlement& ended, SettlementOrder order) const {
  return {.id = {settings_.ids()},
          .caller = ended.caller,
          .order = std::move(order),
          .reference = bank_reference_of(ended.caller, successor_key(ended)),
          .trace_id = ended.trace_id,
          .value_date = ended.value_date,
          .next_cut_off = ended.next_cut_off,
          .created_at = settings_.clock()};
}

SettlementPtr SettlementSteps::take_next_bank(const SettlementPtr& ended, LedgerBatch& batch) {
  Settlement s = follower_of(ended, next_try_of(ended));
  s.order.payout.amount = s.order.amount.minor;
  s.debit_account = ended->debit_account;
  take_whole_fee(s, ended);
  const auto cut = facts_.slicer.cut(s, 1);
  if (!cut) return {};
  facts_.slicer.apply(cut->front(), s);
  if (!apply_checks(checks_, {CheckMoment::next_bank, s}).found.empty()) return {};

  // From here on it cannot fail.
  if (s.next_cut_off == 0 || s.created_at < s.next_cut_off)
    send_or_queue_slice(s, batch);
  else
    set_reasons(s, {closed_window(s.order, say_payout("waits_for_next_session"))});
  s.opened_as = s.status;
  core_.event(batch, s.created_at, event_kind(s.status), s.id.uuid, opened_payload(s));
  SettlementPtr row(std::move(s));
  batch.opened.push_back({.settlement = row, .idempotency_key = successor_key(ended), .request_digest = {}});
  open_.keep(row);
  return row;
}

SettlementPtr SettlementSteps::try_elsewhere(const SettlementPtr& ended, LedgerBatch& batch) {
  auto order = next_try_of(ended);
  Settlement probe;
  probe.order = order;
  return facts_.routes.choose_route(probe) ? open_after(ended, std::move(order), batch) : SettlementPtr();
}

// It cannot fail: the money is in the transit account, and each franc there has one settlement that takes it
// out.
SettlementPtr SettlementSteps::open_after(const SettlementPtr& ended, SettlementOrder order,
                                          LedgerBatch& batch, bool has_new_name) {
  const std::string key = successor_key(ended);
  Settlement s = follower_of(ended, std::move(order));
  const Micros now = s.created_at;
  if (out_of_transit(s.order)) {
    const AccountId came_to = collects(ended->order) ? ended->debit_account : ended->credit_account;
    transit_.add(s.id,
                 transit_.take(ended->id).value_or(InTransit{ended->id, came_to, s.order.amount.minor, now}));
  }
  // Money that goes back waits for whatever it needs. Money that cannot be paid on goes back.
  s.queue_if_short = reverses(s.order);
  if (at_operators(s.order)) {
    // Without a way, it is recorded between the accounts where its money is.
    const bool goes_on = collects(ended->order) && !collects(s.order);
    s.debit_account = goes_on ? ended->credit_account : ended->debit_account;
    s.credit_account = goes_on ? ended->debit_account : ended->credit_account;
  }
  Draft draft{.s = s, .before = &*ended};
  FoundReasons known;
  if (auto refusal = plan(facts_, draft)) known.push_back({{ReasonKind::no_route}, std::move(*refusal)});
  if (s.fee != 0) open_house_accounts(s, batch);
  // Before a restore, this leg may have been paid, or its money may have gone back. So its bank is asked, and
  // the stop takes the place of the send. The way back has its old reference.
  const bool only_asks = settings_.recovering() && is_second_leg(s);
  if ((ended->stopped != Stop::no || only_asks) && !reverses(s.order)) {
    s.stopped = std::max(ended->stopped, only_asks ? Stop::restored : Stop::no);
    batch.stopped.push_back({s.id, s.stopped});
  }
  auto checked = apply_checks(checks_, {CheckMoment::next_leg, s, std::move(known)});
  FoundReasons& found = checked.found;
  if (found.empty() && has_new_name) {
    checked.effect = CheckEffect::review;
    found = checks_.screener.matches(s);
  }
  if (checked.effect == CheckEffect::review && !found.empty()) {
    keep_back(s, checked);
  } else if (found.empty() && !reverses(ended->order)) {
    lock_and_send(s, now, batch);
  } else if (s.queue_if_short || settings_.recovering()) {  // its bank may have it already
    found.insert(
        found.begin(),
        found_reason(ReasonKind::retry_later, s.connector,
                     found.empty() ? say_order("money_not_taken_back", ended->failure_detail) : Text()));
    set_reasons(s, found);
    // The first refusal may be a mishap. After that, a bank does not change its mind in seconds.
    s.release_at = now + (ended->release_at == 0 ? first_reversal_pause : settings_.reversal_pause);
  } else {
    record_failed(s, checked.refusal());
  }
  s.opened_as = s.status;
  core_.event(batch, now, event_kind(s.status), s.id.uuid, opened_payload(s));
  if (!draft.route.empty()) core_.event(batch, now, routed_event, s.id.uuid, std::move(draft.route));
  SettlementPtr row(std::move(s));
  batch.opened.push_back({.settlement = row, .idempotency_key = key, .request_digest = {}});
  if (final_status(row->status)) return open_successor(row, batch);
  open_.keep(row);
  return row;
}

// The customer approved it after we had given it up. The client knows it as EXPIRED, and does not wait for
// this money.
SettlementPtr SettlementSteps::send_back_late_money(const SettlementPtr& ended, const Attempt& attempt,
                                                    LedgerBatch& batch) {
  const Micros now = settings_.clock();
  Settlement paid = ended;
  if (!into_transit(paid.order)) {
    paid.order.flow = Flow::late_collection;
    Draft draft{paid};
    plan(facts_, draft);
  }
  paid.status = *next(ended->status, Event::book);
  paid.confirmed_at = paid.finalized_at = now;
  paid.last_outcome = to_string(Outcome::completed);
  if (!attempt.answer.bank_reference.empty()) paid.bank_reference = attempt.answer.bank_reference;
  paid.provider_reference = attempt.answer.provider_reference;
  open_house_accounts(paid, batch);
  core_.post(postings(paid), paid.id.uuid, now, batch);
  core_.event(batch, now, event_kind(paid.status), paid.id.uuid,
              JsonObject{}
                  .text("status", to_string(paid.status))
                  .raw("steps", R"(["COMPLETED"])")
                  .raw("late", "true")
                  .text("words", "the customer paid after the end; the money goes back")
                  .done());
  const SettlementPtr row(std::move(paid));
  batch.changed.push_back({row, ended->status});
  batch.redirected.push_back(row);
  for (const char* kind : {Breaks::late_success, Breaks::no_verdict})
    end_break(kind, row->id.uuid, std::string(runtime_client), "the money goes back to the customer", batch);
  if (const OperatorAction* pending = actions_.of(row->id)) actions_.supersede(*pending, now, core_, batch);
  funds_.count_share(row, -1);
  return open_successor(row, batch, true);
}
}  // namespace settled
