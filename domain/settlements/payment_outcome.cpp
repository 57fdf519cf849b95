#include "domain/settlements/payment_outcome.hpp"

#include "domain/settlements/kinds.hpp"

namespace settled {

PaymentOutcome outcome_of(const Settlement& s) {
  using enum PaymentOutcome;
  if (!final_status(s.status)) return s.unknown_since != 0 ? in_doubt : pending;
  const auto state = public_state(s);
  if (s.status != Status::COMPLETED || state == "FAILED") return failed;
  if (state == "REFUNDED") return reversed;
  return s.returned != 0 ? partial : succeeded;
}

std::string_view stage_of(PaymentOutcome outcome, const Settlement& deciding) {
  switch (outcome) {
    case PaymentOutcome::pending:
      if (deciding.status == Status::VALIDATING) return "in_review";
      return deciding.status == Status::PENDING || deciding.status == Status::FUNDS_LOCKED ? "waiting"
                                                                                           : "in_progress";
    case PaymentOutcome::in_doubt:
      return "in_doubt";
    case PaymentOutcome::succeeded:
      return "paid";
    case PaymentOutcome::partial:
      return deciding.returned != 0 ? "partly_returned" : "partly_paid";
    case PaymentOutcome::reversed:
      return deciding.returned != 0 ? "returned" : "refunded";
    case PaymentOutcome::failed:
      break;
  }
  for (const Errc end : {Errc::expired, Errc::cancelled})
    if (deciding.failure_code == to_string(end)) return to_string(end);
  return "failed";
}

PaymentOutcome OutcomeOfParts::get() const {
  using enum PaymentOutcome;
  const auto has = [&](PaymentOutcome part) { return seen_.at(static_cast<std::size_t>(part)); };
  if (has(in_doubt)) return in_doubt;
  if (has(pending)) return pending;
  if (has(partial)) return partial;
  if (has(succeeded)) return has(failed) || has(reversed) ? partial : succeeded;
  return has(reversed) && !has(failed) ? reversed : failed;
}

}  // namespace settled
