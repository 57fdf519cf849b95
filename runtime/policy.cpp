#include "runtime/policy.hpp"

#include "config/load.hpp"
#include "runtime/system.hpp"

#include <iterator>
#include <sstream>

namespace settled {
namespace {
std::vector<std::string> names_in(const std::string& with_commas) {
  std::vector<std::string> names;
  std::istringstream list(with_commas);
  for (std::string name; std::getline(list >> std::ws, name, ',');) names.push_back(name);
  return names;
}

}  // namespace

bool windows_are_always_open(const Config& config) {
  return config.settlement.windows == WindowUse::always_open ||
         (config.settlement.windows == WindowUse::by_environment &&
          config.environment == Environment::development);
}

Policy policy_of(const Config& config) {
  Policy policy{.windows_always_open = windows_are_always_open(config),
                .outside_window = config.settlement.outside_window,
                .insufficient_funds = config.settlement.insufficient_funds};
  ensure(policy.limits.set(config.settlement.amount_limits).empty(), "the configuration was checked");
  return policy;
}

std::function<std::int64_t(Currency)> daily_max(const FundingLimits& sums, Environment environment) {
  return [sums, otherwise = has_production_rules(environment) ? 0 : largest_balance](Currency currency) {
    const auto at = sums.find(currency);
    return at != sums.end() ? at->second : otherwise;
  };
}

SchedulerSettings scheduler_settings(const Config& config) {
  const auto& jobs = config.jobs;
  return {.retry_every = jobs.retry_every,
          .cleanup_every = jobs.cleanup_every,
          .escalate_every = jobs.escalate_every,
          .lock_expiry_every = jobs.lock_expiry_every,
          .check_every = jobs.check_invariants_every,
          .archive_after = jobs.archive_after,
          .unknown_limit = config.settlement.unknown_limit,
          .transaction_timeout = config.settlement.transaction_timeout,
          .watch_ended = jobs.watch_ended,
          .report_zones = names_in(jobs.report_zone),
          .report_after = jobs.report_after,
          .reconcile_every = jobs.reconcile_every};
}
}  // namespace settled
