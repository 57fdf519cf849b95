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
