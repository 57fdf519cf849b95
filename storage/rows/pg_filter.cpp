#include "storage/rows/pg_filter.hpp"

#include "storage/rows/pg_flows.hpp"
#include "storage/rows/pg_period.hpp"

namespace settled {

std::string has_outcome(PaymentOutcome outcome) {
  const std::string open = "status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING')";
  const std::string denied = "(compensated_by is not null and kind in ('collection','repayment'))";
  const std::string went_back = "(compensated_by is not null or refunded + returned = amount)";
  switch (outcome) {
    case PaymentOutcome::pending:
      return open + " and unknown_since is null";
    case PaymentOutcome::in_doubt:
      return open + " and unknown_since is not null";
    case PaymentOutcome::succeeded:
      return "status = 'COMPLETED' and returned = 0 and not " + went_back;
    case PaymentOutcome::failed:
      return "(status in ('FAILED','ROLLED_BACK') or " + denied + ')';
    case PaymentOutcome::reversed:
      return "status = 'COMPLETED' and " + went_back + " and not " + denied;
    case PaymentOutcome::partial:
      break;
  }
  return "status = 'COMPLETED' and returned <> 0 and not " + went_back;
}

std::string has_obligation(const std::string& value) {
  return "hashtextextended(obligation_id, 0) = hashtextextended(" + value +
         ", 0) and obligation_id = " + value;
}

std::string in_period(const std::string& column, const TimeRange& period) {
  return (period.from == 0 ? "true" : column + " >= " + moment(period.from)) +
         (period.to == 0 ? "" : " and " + column + " < " + moment(period.to));
}

// An id has the time at which it was made. That is a little before the row's own time, or long before if the
// database was away.
std::string ids_around(const std::string& column, const TimeRange& period) {
  constexpr Micros most_apart = 3'600'000'000;
  return (period.from == 0 ? "true" : column + " >= " + id_at(period.from - most_apart)) +
         (period.to == 0 ? "" : " and " + column + " < " + id_at(period.to + most_apart));
}

std::string seen_by_participant(const std::string& bank, const std::string& owner) {
  return "(owner = " + owner + " or payee_owner = " + owner + " and status = 'COMPLETED' or " +
         flow_where([](const FlowRow& row) { return row.carrier == Carrier::banks; }) + " and spellings(" +
         bank + ") && array[from_bank, to_bank])";
}
}  // namespace settled
