#include "actors/rails/rail_condition.hpp"

#include "text/catalogue/banks/rails.hpp"
#include "text/catalogue/decisions.hpp"

namespace settled {
namespace {
Text why_unpaid(const RailStatus& rail) {
  const auto since = clock_time(rail.unpaid_since);
  if (rail.unpaid_banks.empty()) return say_rail("cause_not_paying", since);
  std::string banks;
  for (const auto& bank : rail.unpaid_banks) banks += (banks.empty() ? "" : ", ") + bank;
  return say_rail("cause_not_paying_for", banks, since);
}
}  // namespace

RailCondition condition_of(const RailStatus& rail) {
  using enum ConnectorState;
  if (rail.locked_out_since != 0) {
    const auto cause = say_rail("cause_locked_out", clock_time(rail.locked_out_since), rail.lock_out);
    return {locked_out, rail.locked_out_since, cause, say_rail("bank_locked_out", cause)};
  }
  if (rail.unpaid_since != 0) {
    const auto cause = why_unpaid(rail);
    return {not_paying, rail.unpaid_since, cause, say_rail("bank_not_paying", cause)};
  }
  if (rail.breaker == BreakerState::OPEN)
    return {silent, rail.since, say_rail("cause_silent", rail.failure),
            say_decision("bank_silent", clock_time(rail.since), clock_time(rail.next_check_at))};
  if (rail.unreached_since != 0) {
    const auto failure = rail.failed_at >= rail.unreached_since ? rail.failure : say_rail("still_waiting");
    return {silent,
            rail.unreached_since,
            {},
            say_rail("bank_unreached", clock_time(rail.unreached_since), failure)};
  }
  if (rail.breaker == BreakerState::HALF_OPEN)
    return {recovering, rail.since, {}, say_decision("bank_recovering", clock_time(rail.since))};
  return {working, rail.since, {}, {}};
}
}  // namespace settled
