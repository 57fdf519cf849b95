#include "ledger/operations/settlement_steps.hpp"

#include "domain/merchants/merchant_settlement.hpp"
#include "domain/reconciliation/consequences.hpp"
#include "domain/records/decisions.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "ledger/checks/account_checks.hpp"
#include "ledger/settlement_events.hpp"
#include "telemetry/mutant.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/tries.hpp"
#include "text/time.hpp"

#include <algorithm>

namespace settled {
namespace {
/// The payment did not leave, so it waits for its bank. If not one byte left us, this send does not count.
void take_back_send(Settlement& s, const RailAnswer& answer) {
  set_reasons(s, {found_reason(ReasonKind::bank_unavailable, s.connector,
                               answer.detail.empty() ? say_order("not_taken_yet", s.connector)
                                                     : say_order("not_sent_yet", cause_of(answer)))});
  if (answer.reached > Reached::nowhere) return;
  --s.attempts;
  if (s.sent_at == s.last_sent_at) s.sent_at = s.last_sent_at = 0;
}

void postpone(Settlement& s, const AdvanceSettlement& step) {
  s.waiting = Waiting::bank;
  s.reasons = {{ReasonKind::bank_unavailable, s.connector}};
  if (step.next_cut_off != 0) {
    s.next_cut_off = step.next_cut_off;
    s.value_date = step.value_date;
  }
  if (!step.warning.empty()) set_waiting_detail(s, step.warning);
}

/// A decision of two people is no call to the bank, but it may bring the bank's reference.
void take_answer(Settlement& s, const Attempt& attempt) {
  if (attempt.kind != Attempt::Kind::none || attempt.answer.outcome == Outcome::completed)
    s.last_outcome = to_string(attempt.answer.outcome);
  if (attempt.answer.outcome == Outcome::accepted && s.accepted_at == 0) s.accepted_at = attempt.ended_at;
  if (!attempt.answer.bank_reference.empty()) s.bank_reference = attempt.answer.bank_reference;
  if (!attempt.answer.provider_reference.empty()) s.provider_reference = attempt.answer.provider_reference;
}

/// Before each send, the money is held and nothing is on its way. So it can be cancelled there.
AdvanceSettlement in_place_of_send(AdvanceSettlement step, const Settlement& s) {
  Refusal refusal = refusal_of(s.stopped);
  if (s.stopped < Stop::compliance && is_second_leg(s)) refusal.detail = say_compliance("leg_not_paid_on");
  if (s.stopped == Stop::restored && settles_a_merchant(s))
    refusal.detail = say_merchant("settlement_not_sent_after_restore");
  step.path.back() = Event::cancel;
  step.failure_code = to_string(refusal.code);
  step.failure_detail = refusal.detail;
  return step;
}

/// A merchant reads the code in answers, events and filters, and must not learn of a list or a freeze. The
/// house has the detail.
std::string_view code_to_record(const Settlement& s, std::string_view code) {
  const bool tips_off = !s.order.owner.empty() && code == to_string(Errc::blocked_party);
  return tips_off ? to_string(Errc::risk_refused) : code;
}

bool possible(Status from, const std::vector<Event>& path) {
  for (const Event event : path) {
    const auto to = next(from, event);
    if (!to) return false;
    from = *to;
  }
  return true;
}

/// One transition, with the times and texts that it changes.
/// REQUIRES: the event is possible in the settlement's state.
void take_step(Settlement& s, Event event, const AdvanceSettlement& step, Micros now) {
  if (event == Event::send) {
    ++s.attempts;
    s.last_sent_at = now;
    if (s.sent_at == 0) s.sent_at = now;
    set_reasons(s, {});
  }
  if (event == Event::not_sent) take_back_send(s, step.attempt.answer);
  if (event == Event::postpone) postpone(s, step);
  if (event == Event::doubt && s.unknown_since == 0) s.unknown_since = now;
  if (event == Event::doubt && s.last_outcome.empty()) s.last_outcome = to_string(Outcome::unknown);
  if (event == Event::accept || event == Event::confirm || event == Event::absent) s.unknown_since = 0;
  if (event == Event::confirm && s.confirmed_at == 0) s.confirmed_at = now;
  s.status = *next(s.status, event);
}
}  // namespace

std::optional<SettlementFound> SettlementSteps::advance(const AdvanceSettlement& step, LedgerBatch& batch) {
  const SettlementPtr* const found = open_.find(step.id);
  if (!found) return std::nullopt;
  const Settlement& s = *found;
  // These steps were recorded before. The settlement's actor continues from the recorded state.
  if (!possible(s.status, step.path)) return SettlementFound{true, *found, false};
  if (s.stopped != Stop::no && step.path.back() == Event::send)
    return take_steps(in_place_of_send(step, s), batch);
  if (const std::string& holder = step.attempt.answer.holder;
      !holder.empty() && step.path.back() == Event::not_sent && !reverses(s.order) &&
      checks_.screener.lists_holder(s, holder))
    return keep_for_review(step, batch);
  return take_steps(step, batch);
}

SettlementPtr SettlementSteps::record_steps(const AdvanceSettlement& step, LedgerBatch& batch) {
  SettlementPtr* const found = open_.find(step.id);
  const Status from = (*found)->status;
  ensure((*found)->accepted_at == 0 || step.proof.empty(), "what a rail has accepted is never proved absent");
  ensure(step.path.back() != Event::abandon || needs_approval((*found)->order),
         "only what holds no money of ours is abandoned");

  // From here on it cannot fail.
  Settlement s = *found;
  const Micros now = settings_.clock();
  std::string steps = "[";
  for (const Event event : step.path) {
    take_step(s, event, step, now);
    steps += (steps.size() > 1 ? ",\"" : "\"") + std::string(to_string(s.status)) + '"';
  }
  steps += ']';
  take_answer(s, step.attempt);
  if (final_status(s.status)) finish(s, step, now, batch);
  // In the good case (the first send was executed at once) the settlement's own row has all of the attempt.
  const bool good_case = s.status == Status::COMPLETED && s.attempts == 1 && from == Status::EXECUTING &&
                         step.attempt.kind == Attempt::Kind::send;
  if (step.attempt.kind != Attempt::Kind::none && !good_case)
    batch.attempts.push_back({s.id, step.attempt, step.proof});
  if (step.path.back() == Event::postpone)
    core_.event(batch, now, "settlement.waiting", s.id.uuid, waiting_payload(s));
  else if (s.status == from && step.attempt.kind == Attempt::Kind::inquiry)
    core_.event(batch, now, "settlement.inquired", s.id.uuid, advanced_payload(s, step, steps));
  else
    core_.event(batch, now, event_kind(s.status), s.id.uuid, advanced_payload(s, step, steps));
  SettlementPtr row(std::move(s));
  batch.changed.push_back({row, from});
  incidents_.count_step(*found, row, batch);
  if (final_status(row->status))
    open_.drop(row->id);
  else
    *found = row;
  if (from == Status::CONFIRMING && row->status != from) end_lists_without_doubt(batch);
  if (step.contradicts) open_contradiction(row, step.attempt.answer, batch);
  if (final_status(row->status)) end_doubt(row, batch);
  return row;
}

SettlementFound SettlementSteps::take_steps(const AdvanceSettlement& step, LedgerBatch& batch) {
  const SettlementPtr row = record_steps(step, batch);
  if (!final_status(row->status)) return SettlementFound{true, row, true};
  if (pays_beneficiary(row->order) && row->decline == Decline::compliance)
    return SettlementFound{true, hold_beneficiary(row, batch), true};
  if (row->status == Status::ROLLED_BACK && row->stopped != Stop::no)
    return SettlementFound{true, row, true, open_successor(row, batch)};
  if (row->status == Status::ROLLED_BACK && is_slice(row->order) &&
      (step.attempt.answer.try_elsewhere ||
       (step.path.back() == Event::expire && row->last_outcome != to_string(Outcome::rejected))))
    return SettlementFound{true, row, true, take_next_bank(row, batch)};
  if (row->status == Status::ROLLED_BACK && step.attempt.answer.try_elsewhere &&
      row_of(row->order.flow).tries_elsewhere)
    if (auto other = try_elsewhere(row, batch); other->id)
      return SettlementFound{true, row, true, std::move(other)};
  return SettlementFound{true, row, true, open_successor(row, batch)};
}

void SettlementSteps::open_contradiction(const Settlement& s, const RailAnswer& answer, LedgerBatch& batch) {
  const auto what = answer.needs_people
                        ? s.connector + " has answered about " + s.reference + ": " + answer.detail
                        : s.connector + " accepted " + s.reference + " at " + clock_time(s.accepted_at) +
                              ", and now says that it does not know it";
  breaks_.open({settings_.ids()}, Breaks::contradiction, subject_of(s),
               what + ". The funds stay held; nothing is sent again.", settings_.clock(), core_, batch);
}

void SettlementSteps::finish(Settlement& s, const AdvanceSettlement& step, Micros now, LedgerBatch& batch) {
  s.finalized_at = now;
  s.unknown_since = 0;
  set_reasons(s, {});
  s.failure_code = code_to_record(s, step.failure_code);
  s.decline = step.decline;
  set_failure_detail(s, step.failure_detail);
  if (s.status == Status::COMPLETED) {
    core_.end_hold(s, HoldEnd::posted, batch);
    if (comes_unasked(s.order)) place_arrival(s, batch);
    if (s.order.flow == Flow::repayment)
      end_break(Breaks::not_credited, s.order.parent.uuid, std::string(runtime_client),
                "the money has gone back", batch);
    core_.post(postings(s), s.id.uuid, now, batch);
    count_turnover(s, now, batch);
    if (is_recalled_refund(s)) {
      s.failure_code = to_string(Errc::cancelled);
      set_failure_detail(s, say_try("was_recalled", s.id.text()));
    } else {
      count_repayment(s, batch);
    }
    if (fills_a_float(s.order)) {
      risk_.agreed(s);
      funds_.count_share(s, -1);
    }
  } else {
    if (s.sent_at != 0) s.attempts = std::max(1, s.attempts);  // a lost send is watched like any other
    if (!fills_a_float(s.order)) funds_.count_share(s, -1);
    core_.end_hold(s, step.path.back() == Event::expire ? HoldEnd::expired : HoldEnd::released, batch);
  }
}

void SettlementSteps::count_turnover(const Settlement& s, Micros at, LedgerBatch& batch) {
  if (!is_spending(s.order) && !comes_to_a_wallet(s.order)) return;
  core_.count_turnover({s.debit_account, s.order.amount.minor}, at, batch);
  core_.count_turnover({s.credit_account, -s.order.amount.minor}, at, batch);
}

void SettlementSteps::count_repayment(const Settlement& s, LedgerBatch& batch) {
  if (gives_back(s.order) && at_operators(s.order))
    batch.repaid.push_back({s.order.parent, s.order.amount.minor});
}

void SettlementSteps::lock_and_send(Settlement& s, Micros at, LedgerBatch& batch) {
  if (on_us(core_, s)) {
    walk_on_us(s, at);
    core_.post(postings(s), s.id.uuid, at, batch);
    count_turnover(s, at, batch);
    return;
  }
  s.status = Status::EXECUTING;
  set_reasons(s, {});
  s.locked_at = s.sent_at = s.last_sent_at = at;
  s.attempts = 1;
  if (!(s.order.parent && mutant("successor_without_hold"))) core_.hold(s, batch);
  transit_.holds(s.id, s.credit_account);
  if (!fills_a_float(s.order)) funds_.count_share(s, 1);
}

void SettlementSteps::send_or_queue_slice(Settlement& s, LedgerBatch& batch) {
  const SliceLoad& load = open_.slices();
  if (!load.has_line(s.connector) && !load.is_full(s, settings_.terms_of(s.connector)->payouts))
    return lock_and_send(s, s.created_at, batch);
  set_reasons(s,
              {found_reason(ReasonKind::bank_busy, s.connector, say_order("waits_for_room", s.connector))});
}

// No other bank takes part, so there is no intent to record before and no outcome to wait for. The money
// moves in this commit, so it is never held.
void SettlementSteps::walk_on_us(Settlement& s, Micros at) {
  s.status = Status::FUNDS_LOCKED;
  for (const Event event : {Event::send, Event::confirm, Event::confirm}) s.status = *next(s.status, event);
  set_reasons(s, {});
  s.locked_at = s.sent_at = s.last_sent_at = s.confirmed_at = s.finalized_at = at;
  s.last_outcome = to_string(Outcome::completed);
}

void SettlementSteps::record_failed(Settlement& s, const Refusal& why) {
  const Refusal refusal = checks_.recovery.paid_before(s).value_or(why);
  s.status = Status::FAILED;
  set_reasons(s, {});
  s.failure_code = code_to_record(s, to_string(refusal.code));
  set_failure_detail(s, refusal.detail);
  s.finalized_at = settings_.clock();
}

void SettlementSteps::open_house_accounts(Settlement& s, LedgerBatch& batch) {
  const Currency currency = s.order.amount.currency;
  const auto open = [&](AccountKind kind) {
    return core_.own_account(kind, currency, settings_.ids, settings_.clock(), batch);
  };
  if (is_own_transfer(s.order)) s.debit_account = open(AccountKind::own_transit);
  if (!s.credit_account) s.credit_account = open(AccountKind::transit);
  if (s.fee != s.tax && !s.fee_account) s.fee_account = open(AccountKind::fee);
  if (s.tax != 0 && !s.tax_account) s.tax_account = open(AccountKind::tax);
}

std::optional<Refusal> SettlementSteps::ends_blindly() const {
  if (!settings_.recovering()) return std::nullopt;
  return Refusal{Errc::illegal_transition, "", say_decision("no_cancel_in_quarantine"),
                 say_decision("after_quarantine")};
}

std::optional<Refusal> SettlementSteps::cannot_pay_inside(const Settlement& s) const {
  if (auto refusal = checks_.screener.refusal_of_parties(s, "", open_.approved_of(s.id))) return refusal;
  if (const AccountRow* lacking = funds_.short_account(s)) return funds_.insufficient(*lacking, s);
  return too_much_for(core_.accounts().at(s.credit_account), s.order.amount);
}

SettlementPtr SettlementSteps::fail_waiting(const Settlement& waiting, const Refusal& refusal,
                                            LedgerBatch& batch) {
  auto row = end_waiting(waiting, refusal, batch);
  open_successor(row, batch);
  return row;
}

SettlementPtr SettlementSteps::end_waiting(const Settlement& waiting, const Refusal& refusal,
                                           LedgerBatch& batch) {
  Settlement s = waiting;
  ensure(next(s.status, Event::refuse).has_value(), "only what holds nothing is refused");
  const Status from = s.status;  // `waiting` may be the row that forget_waiting removes
  record_failed(s, refusal);
  core_.event(batch, s.finalized_at, event_kind(s.status), s.id.uuid, failed_payload(s));
  SettlementPtr row(std::move(s));
  batch.change_again(row, from);
  open_.forget_waiting(row);
  end_doubt(row, batch);
  return row;
}

void SettlementSteps::end_doubt(const Settlement& s, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  // What was paid can still be recalled.
  if (const OperatorAction* pending = actions_.of(s.id);
      pending && (pending->kind != ActionKind::recall || s.status != Status::COMPLETED || came_back_whole(s)))
    actions_.supersede(*pending, now, core_, batch);
  for (const char* kind : {Breaks::unknown_outcome, Breaks::contradiction, Breaks::failure_ahead})
    if (breaks_.find(kind, s.id))
      end_break(kind, s.id.uuid, std::string(runtime_client),
                "the outcome is known: " + std::string(to_string(s.status)), batch);
}

void SettlementSteps::end_break(const char* kind, const Uuid& subject, const std::string& by,
                                const std::string& reason, LedgerBatch& batch) {
  const BreakId* open = breaks_.find(kind, subject);
  if (!open) return;
  const Micros now = settings_.clock();
  records_.withdraw(break_closing_type.name, open->text(), reason, now, core_, batch);
  // These two are closed by asking for a compensation, which must not outlive its cause.
  if (const BreakSubject of = breaks_.find(*open).value().subject;
      of.kind == BreakSubject::Kind::statement &&
      (std::string_view(kind) == difference::not_at_bank || std::string_view(kind) == difference::returned))
    if (const OperatorAction* pending = actions_.of(of.settlement());
        pending && pending->kind == ActionKind::compensate)
      actions_.supersede(*pending, now, core_, batch);
  breaks_.close(*open, by, reason, now, core_, batch);
}

void SettlementSteps::end_lists_without_doubt(LedgerBatch& batch) {
  const auto in_doubt = [&](SettlementId id) {
    const SettlementPtr* found = open_.find(id);
    return found && (*found)->status == Status::CONFIRMING;
  };
  std::vector<OperatorAction> over;
  for (const auto& [id, list] : actions_.lists())
    if (std::none_of(list.settlements.begin(), list.settlements.end(), in_doubt)) over.push_back(list);
  for (OperatorAction& list : over) actions_.supersede(std::move(list), settings_.clock(), core_, batch);
}
}  // namespace settled
