#include "domain/settlements/allowed.hpp"

#include "domain/payouts/bank_reasons.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/catalogue/tries.hpp"

namespace settled {

bool has_aftermath(const Settlement& s) {
  return final_status(s.status) && (s.status != Status::COMPLETED || s.compensated_by || collects(s.order) ||
                                    s.order.flow == Flow::repayment || s.returned != 0);
}

std::optional<Refusal> cannot_cancel(const Settlement& s) {
  const auto id = [&] { return s.id.text(); };
  if (final_status(s.status))
    return Refusal{Errc::already_resolved, input::subject, say_decision("settlement_ended", id())};
  if (reverses(s.order))
    return Refusal{Errc::illegal_transition, input::subject, say_order("reversal_stays", id()),
                   say_order("order_of_a_client")};
  // In FUNDS_LOCKED each send has provably paid nothing.
  if (holds_nothing(s.status) || (s.accepted_at == 0 && next(s.status, Event::cancel))) return std::nullopt;
  return Refusal{Errc::illegal_transition, input::subject,
                 s.status == Status::FUNDS_LOCKED ? say_decision("cancel_locked", id())
                                                  : say_decision("cancel_sent", id(), to_string(s.status)),
                 is_slice(s.order) ? say_payout("recall_instead") : say_decision("cancellable")};
}

std::optional<Refusal> cannot_retry(const Settlement& s) {
  if (is_slice(s.order))
    return Refusal{Errc::illegal_transition, input::subject, say_payout("slice_is_replayed", s.id.text()),
                   say_payout("replay_instead", s.id.text())};
  if (is_own_transfer(s.order))
    return Refusal{Errc::illegal_transition, input::subject, say_books("own_has_no_retry"),
                   verbatim("POST /api/v1/own-transfers")};
  if (s.stopped == Stop::recalled)
    return Refusal{Errc::illegal_transition, input::subject, say_try("was_recalled", s.id.text()),
                   say_try("a_new_order")};
  if (s.status != Status::FAILED && s.status != Status::ROLLED_BACK)
    return Refusal{Errc::illegal_transition, input::subject,
                   say_order("no_retry", s.id.text(), to_string(s.status)), say_order("ended_unpaid")};
  if (pays_obligation(s.order) || (s.order.flow == Flow::disbursement && !s.order.job)) return std::nullopt;
  if (s.order.job)
    return Refusal{Errc::illegal_transition, input::subject, say_try("row_has_no_retry", s.id.text()),
                   verbatim("settlectl bulk rerun")};
  return Refusal{Errc::illegal_transition, input::subject, say_try("kind_has_no_retry", s.id.text()),
                 say_try("a_new_order")};
}

std::optional<Refusal> given_back_before(const Settlement& s, bool rest_will_do) {
  if (s.compensated_by)
    return Refusal{Errc::already_resolved, input::subject,
                   say_decision("compensated_already", s.id.text(), s.compensated_by.text())};
  if (s.returned == 0 || (rest_will_do && !came_back_whole(s))) return std::nullopt;
  return Refusal{
      Errc::already_resolved, input::subject,
      say_payout("came_back_already", format_for_people(s.returned, s.order.amount.currency), s.id.text())};
}

std::optional<Refusal> cannot_decide(ActionKind kind, std::string_view verdict, const Settlement& s,
                                     const Aftermath& after) {
  const auto id = s.id.text();
  const auto status = to_string(s.status);
  switch (kind) {
    case ActionKind::resolve:
      if (next(s.status, Event::book) && after.may_be_paid) {
        if (verdict == "executed") return std::nullopt;
        return Refusal{Errc::illegal_transition, "/verdict", say_decision("bank_says_paid", id, status),
                       say_decision("executed_or_close")};
      }
      if (final_status(s.status))
        return Refusal{Errc::already_resolved, input::subject, say_decision("settlement_is", id, status)};
      if (s.status != Status::CONFIRMING)
        return Refusal{Errc::illegal_transition, input::subject, say_decision("no_doubt", id, status),
                       say_decision("one_in_doubt")};
      return std::nullopt;
    case ActionKind::compensate:
      // These have a refund instead, unless their operator says that it has moved no money.
      if (stays_inside(s.order) || s.order.flow == Flow::not_credited ||
          ((collects(s.order) || s.order.flow == Flow::repayment) && !after.may_be_unpaid))
        return Refusal{Errc::illegal_transition, input::subject,
                       say_decision("not_for_kind", id, to_string(s.order.kind())),
                       say_decision("refund_of_transfer")};
      if (auto refusal = given_back_before(s)) return refusal;
      if (s.status != Status::COMPLETED)
        return Refusal{Errc::illegal_transition, input::subject, say_decision("not_paid", id, status),
                       say_decision("a_completed_one")};
      if ((collects(s.order) || s.order.flow == Flow::operator_payout) &&
          (into_transit(s.order) || s.refunded != 0 || after.goes_on))
        return Refusal{Errc::illegal_transition, input::subject, say_control("money_has_moved_on", id),
                       say_control("close_with_difference")};
      return std::nullopt;
    case ActionKind::recall:
      if (after.has_surplus || s.return_reason == advanced_by_house) return std::nullopt;
      if (s.status == Status::COMPLETED || s.status == Status::CONFIRMING) return given_back_before(s, true);
      return Refusal{Errc::illegal_transition, input::subject, say_payout("nothing_to_recall", id, status),
                     say_payout("a_sent_payment")};
    case ActionKind::decide:
      if (final_status(s.status))
        return Refusal{Errc::already_resolved, input::subject, say_decision("settlement_is", id, status)};
      if (s.waiting != Waiting::compliance)
        return Refusal{Errc::illegal_transition, input::subject, say_decision("not_held", id, status),
                       say_decision("one_held")};
      return std::nullopt;
  }
  return std::nullopt;
}

}  // namespace settled
