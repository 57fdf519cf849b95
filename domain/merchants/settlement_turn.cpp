#include "domain/merchants/settlement_turn.hpp"

#include "domain/calendars/calendar.hpp"
#include "domain/payouts/bank_reasons.hpp"
#include "text/catalogue/house/merchants.hpp"

#include <algorithm>

namespace settled {
namespace {
Micros start_of_day(Micros at) { return at / one_day * one_day; }

Micros time_on_day_of(const MerchantPlan& plan, Micros at) {
  return start_of_day(at) + micros(std::chrono::minutes(plan.minute));
}

/// Returns the plan's nearest time after `now`, or with a negative `step` its latest time until `now`.
Micros planned_time(const MerchantPlan& plan, Micros now, Micros step) {
  for (Micros at = time_on_day_of(plan, now);; at += step) {
    const auto weekday = static_cast<int>(std::chrono::weekday(utc_day_of(at)).iso_encoding());
    if ((step > 0) == (at > now) && (plan.weekdays.empty() || plan.weekdays.contains(weekday))) return at;
  }
}

bool has_failed_with(const Settlement& s, std::initializer_list<Errc> codes) {
  return std::ranges::any_of(codes, [&](Errc code) { return s.failure_code == to_string(code); });
}

Text why_a_person_must_look(const UnpaidPart& one, const MerchantPlan& plan) {
  const Settlement& s = one.part;
  if (!plan.pays_to(s.order.payee)) return {};
  if (const auto& code = s.returned != 0 ? s.return_reason : one.bank_code; is_dead_account(code))
    return say_merchant("account_is_dead", s.order.payout.id.text(), reason_in_words(code));
  // A fraud rule refuses an order when it is opened. Later, only people do.
  const bool by_people = s.stopped == Stop::no && s.opened_as != Status::FAILED &&
                         has_failed_with(s, {Errc::rejected_in_review, Errc::blocked_party,
                                             Errc::risk_refused, Errc::cancelled});
  return by_people ? say_merchant("people_have_rejected", s.order.payout.id.text()) : Text();
}

/// Returns true if no bank has seen the part, and a new settlement does not have its fault.
bool was_overtaken(const UnpaidPart& one) {
  const Settlement& s = one.part;
  return s.stopped == Stop::replaced ||
         (s.status == Status::FAILED && has_failed_with(s, {Errc::insufficient_funds}));
}
}  // namespace

SettlementTurn coming_turn(const MerchantPlan& plan, Micros now) {
  const Micros at = planned_time(plan, now, one_day);
  return {at, plan.cut_off(at)};
}

Micros cut_off_at(const MerchantPlan& plan, Micros at) {
  return plan.cut_off(planned_time(plan, at, -one_day));
}

SettlementTurn next_turn(const MerchantPlan& plan, Micros last_at, std::span<const UnpaidPart> unpaid,
                         Micros now, Micros was_due_at) {
  Micros planned = planned_time(plan, now, -one_day);
  if (planned < start_of_day(plan.exists_since)) planned = 0;
  if (unpaid.empty()) planned = std::max(planned, was_due_at);
  const bool is_new_turn = last_at < planned;
  if (!is_new_turn && unpaid.empty()) return coming_turn(plan, now);

  SettlementTurn turn{planned, plan.cut_off(std::max(planned, last_at))};
  const auto refused = std::ranges::find_if_not(unpaid, was_overtaken);
  if (!is_new_turn) turn.due_at = refused == unpaid.end() ? last_at : time_on_day_of(plan, last_at + one_day);
  if (refused != unpaid.end())
    turn.repeats = say_merchant("attempt_is_unpaid", refused->part->order.payout.id.text());
  for (const UnpaidPart& one : unpaid)
    if (turn.waits_for.empty()) turn.waits_for = why_a_person_must_look(one, plan);
  return turn;
}

}  // namespace settled
