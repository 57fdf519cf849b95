#include "actors/settlement_rules.hpp"

#include "domain/payouts/bank_reasons.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/catalogue/banks/rails.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/payouts.hpp"

namespace settled {
namespace {
/// When the last send must be over. An actor that was started from the row did not make that send itself. So
/// it assumes the latest case: the send was allowed just before this actor started, and took as long as a
/// send can take.
Micros last_send_over(const SettlementState& state) {
  return state.send_ended_at > 0 ? state.send_ended_at : state.earlier_sends_end_at;
}

std::string proof_of_absence(const SettlementState& state, Micros asked_at) {
  const auto final_after = state.context->capability.not_found_final_after;
  if (!final_after) return "the bank said 'not found', and no send was in doubt";
  const auto waited_ms = (asked_at - last_send_over(state)) / 1000;
  return "the bank said 'not found' " + std::to_string(waited_ms) + " ms after the send (final after " +
         std::to_string(final_after->count()) + " ms)";
}

/// True for a 'not found' of a bank that was asked late enough after the last send.
bool final_not_found(const SettlementState& state, const Attempt& attempt, Micros asked_at) {
  const auto& bank = state.context->capability;
  // After a restored backup such a connector is held, and we may be asking about the wrong id.
  if (bank.names_payments_itself && state.context->hold().held()) return false;
  // The payment went to the connector's former address. The system at the new one may never have seen it.
  if (const Settlement& s = state.settlement;
      s.status != Status::FUNDS_LOCKED && s.last_sent_at < state.context->moved_at())
    return false;
  // Without the bank's promise, 'not found' ends no doubt. In FUNDS_LOCKED the books have none: each send was
  // turned away or proven absent. Such an order must still be able to leave, or to expire.
  if (!bank.not_found_final_after && state.settlement->status != Status::FUNDS_LOCKED) return false;
  return attempt.answer.outcome == Outcome::not_found && attempt.kind == Attempt::Kind::inquiry &&
         bank.status_by_reference &&
         asked_at - last_send_over(state) >=
             micros(bank.not_found_final_after.value_or(std::chrono::milliseconds(0)));
}

/// True for a 'not found' that proves that the bank never had the payment.
bool final_absence(const SettlementState& state, const Attempt& attempt, Micros asked_at) {
  return state.settlement->accepted_at == 0 && final_not_found(state, attempt, asked_at);
}

/// Such a refusal speaks of another copy, which the bank may have paid.
bool refused_as_duplicate(const SettlementState& state, const RailAnswer& answer) {
  return !answer.withdrawn && has_window(state.settlement->order) &&
         class_of_reason(answer.code) == ReasonClass::duplicate;
}

Text refusal_text(const RailAnswer& answer) {
  switch (answer.decline) {
    case Decline::no_funds:
      return say_payment("declined_no_funds", answer.code);
    case Decline::wrong_pin:
      return say_payment("declined_wrong_pin", answer.code);
    case Decline::limit:
      return say_payment("declined_limit", answer.code);
    case Decline::no_wallet:
      return say_payment("declined_no_wallet", answer.code);
    case Decline::refused_by_customer:
      return say_payment("declined_by_customer", answer.code);
    case Decline::not_approved_in_time:
      return say_payment("declined_too_late", answer.code);
    case Decline::operator_closed:
      return say_payment("declined_closed", answer.code);
    case Decline::compliance:
    case Decline::none:
      break;
  }
  if (answer.detail.empty())
    return answer.code.empty() ? say_order("bank_refused") : say_order("bank_refused_with", answer.code);
  // The detail is in the rail's words, but for this one.
  const Text ours = say_payment("declined_our_funds");
  const Text why = answer.detail == ours.in(Lang::en) ? ours : verbatim(answer.detail);
  return answer.code.empty() ? say_order("bank_refused_because", why)
                             : say_order("bank_refused_with_because", answer.code, why);
}

void reject(AdvanceSettlement& step, const SettlementState& state, const RailAnswer& refusal) {
  step.path.push_back(Event::reject);
  step.decline = refusal.decline;
  step.failure_code =
      to_string(step.decline == Decline::not_approved_in_time ? Errc::expired : Errc::bank_refused);
  step.failure_detail = refusal_text(refusal);
  step.attempt.answer.try_elsewhere = refusal.try_elsewhere;
  if (refusal.withdrawn) {
    step.failure_code = to_string(refusal.withdrawn->code);
    step.failure_detail = refusal.withdrawn->detail;
  } else if (from_treasury(state.settlement->order) || state.context->capability.takes_files) {
    const ReasonClass reason = class_of_reason(refusal.code);
    if (reason == ReasonClass::compliance) step.decline = Decline::compliance;
    step.failure_detail = say_payout("bank_has_refused", reason_in_words(refusal.code));
    step.attempt.answer.try_elsewhere = reason == ReasonClass::this_bank;
  }
}

/// After a second send it shows that the first one has arrived. Otherwise the bank takes another payment for
/// this one, and people must ask it.
void after_duplicate(AdvanceSettlement& step, const SettlementState& state, const RailAnswer& refusal) {
  RailAnswer& answer = step.attempt.answer;
  if (state.settlement->attempts > 1 && answer.outcome == Outcome::rejected) {
    answer.outcome = Outcome::accepted;
    step.path.push_back(Event::accept);
    return;
  }
  answer.outcome = Outcome::unknown;
  answer.code = refusal.code;
  answer.detail = "it refuses it: " + reason_in_words(refusal.code).in(Lang::en);
  answer.needs_people = step.contradicts = true;
  step.path.push_back(Event::doubt);
}

/// The operator still waits for its customer.
bool approval_missed(const SettlementState& state) {
  return needs_approval(state.settlement->order) && left_to_approve(state).count() <= 0;
}

/// The bank never had the payment. It is sent again, unless it has had its tries or its time.
void after_absence(AdvanceSettlement& step, const SettlementState& state) {
  if (state.refusal) return reject(step, state, *state.refusal);
  step.path.push_back(Event::absent);
  const auto hold = state.context->hold();
  const int absences = state.absences + 1;
  // One long doubt is no reason to give up: the bank may have been away for all that time.
  if (!hold.held() && absences > 1 && timed_out(state))
    return expire(step, state, say_rail("lost_too_often", state.settlement->connector, absences));
  const int counted = absences - state.absences_in_outages;
  const bool is_spent = counted >= state.context->settings.absences_max || attempts_spent(state, counted);
  // During an outage the next send comes after a pause, and only if the breaker allows it.
  if (!hold.held() && (is_spent || state.sent_in_outage)) return;  // see `wait_for_bank`
  const Micros cut_off = cut_off_of(state, hold);
  // `wait_for_bank` decides about an order whose time is over.
  const bool overdue = customer_has_left(state) || (cut_off != 0 && state.context->clock() >= cut_off);
  if (!overdue) step.path.push_back(Event::send);
}

/// True if this answer about a payment in FUNDS_LOCKED shows that the bank has it, or had it, after all.
bool bank_has_it(const SettlementState& state, const RailAnswer& answer) {
  const Settlement& s = state.settlement;
  const Outcome outcome = answer.outcome;
  if (outcome == Outcome::rejected && refused_as_duplicate(state, answer)) return true;
  return outcome == Outcome::completed || outcome == Outcome::accepted || s.accepted_at != 0 ||
         (outcome == Outcome::rejected && s.sent_at != 0 && state.gives_up.empty());
}
}  // namespace

std::chrono::microseconds left_to_approve(const SettlementState& state) {
  return state.context->settings.approval_max -
         std::chrono::microseconds(state.context->steady() - state.approval_began_at);
}

std::chrono::microseconds left_to_reach_customer(const SettlementState& state) {
  return state.context->settings.approval_max -
         std::chrono::microseconds(state.context->clock() - state.settlement->locked_at);
}

bool customer_has_left(const SettlementState& state) {
  return needs_approval(state.settlement->order) && left_to_reach_customer(state).count() <= 0;
}

Micros cut_off_of(const SettlementState& state, const ConnectorHold& hold) {
  const Settlement& s = state.settlement;
  if (s.next_cut_off == 0 || hold.released_at < s.locked_at) return s.next_cut_off;
  const auto grace = std::chrono::microseconds(state.context->settings.warns_before).count();
  return std::max(s.next_cut_off, hold.released_at + grace);
}

bool timed_out(const SettlementState& state) {
  return state.context->clock() - state.settlement->sent_at >=
         micros(state.context->settings.transaction_timeout);
}

bool attempts_spent(const SettlementState& state, int absences) {
  const int most = state.context->settings.attempts_max;
  return most > 0 && state.refusals + absences >= most;
}

bool last_word(const SettlementState& state, const Attempt& attempt, Micros asked_at) {
  if (attempt.answer.outcome == Outcome::rejected) return !refused_as_duplicate(state, attempt.answer);
  return final_absence(state, attempt, asked_at);
}

void expire(AdvanceSettlement& step, const SettlementState& state, const Text& why) {
  step.path.push_back(Event::expire);
  step.failure_code = to_string(Errc::expired);
  // A collection has held no money that could be available again.
  step.failure_detail = collects(state.settlement->order) ? why : say_order("expired", why);
}

AdvanceSettlement step_for(const SettlementState& state, const Attempt& attempt, Micros asked_at) {
  AdvanceSettlement step{.attempt = attempt};
  if (state.settlement->status == Status::FUNDS_LOCKED) {
    // The bank was asked in quarantine, before the order was given up, or by the circuit breaker.
    if (!bank_has_it(state, attempt.answer)) {
      if (state.gives_up.empty() || !last_word(state, attempt, asked_at)) return step;
      expire(step, state, state.gives_up);
      if (attempt.answer.outcome == Outcome::not_found) step.proof = proof_of_absence(state, asked_at);
      return step;
    }
    step.path = {Event::send};
  }
  const bool executing = state.settlement->status != Status::CONFIRMING;
  switch (attempt.answer.outcome) {
    case Outcome::completed:
      if (executing) step.path.push_back(Event::confirm);
      step.path.push_back(Event::confirm);
      break;
    case Outcome::accepted:
      step.path.push_back(Event::accept);
      if (attempt.kind == Attempt::Kind::inquiry && approval_missed(state)) {
        if (!executing) step.path.clear();
        step.path.push_back(Event::abandon);
        step.decline = Decline::not_approved_in_time;
        step.failure_code = to_string(Errc::expired);
        step.failure_detail = say_payment("not_approved_within",
                                          state.context->settings.approval_max / std::chrono::seconds(1));
      }
      break;
    case Outcome::rejected:
      if (refused_as_duplicate(state, attempt.answer))
        after_duplicate(step, state, attempt.answer);
      else
        reject(step, state, attempt.answer);
      break;
    case Outcome::not_sent:
      step.path.push_back(attempt.kind == Attempt::Kind::send ? Event::not_sent : Event::doubt);
      break;
    case Outcome::not_found:
      if (!final_absence(state, attempt, asked_at)) {
        step.path.push_back(Event::doubt);
        step.contradicts = final_not_found(state, attempt, asked_at);
        break;
      }
      if (state.refusal && refused_as_duplicate(state, *state.refusal)) {
        after_duplicate(step, state, *state.refusal);
        break;
      }
      if (executing) step.path.push_back(Event::doubt);
      after_absence(step, state);
      step.proof = proof_of_absence(state, asked_at);
      break;
    case Outcome::unknown:
      step.path.push_back(Event::doubt);
      step.contradicts = attempt.answer.needs_people;
      break;
  }
  return step;
}

bool nothing_new(const SettlementState& state, const AdvanceSettlement& step) {
  return state.settlement->status == Status::CONFIRMING && step.path.size() == 1 &&
         (step.path[0] == Event::doubt || step.path[0] == Event::accept) &&
         state.settlement->last_outcome == to_string(step.attempt.answer.outcome) &&
         (!step.contradicts || state.contradicted);
}

}  // namespace settled
