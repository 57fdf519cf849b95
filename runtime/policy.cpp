#include "runtime/policy.hpp"

#include "config/load.hpp"
#include "runtime/system.hpp"

#include <fstream>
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

BlockedList blocked_list(const std::string& path) {
  BlockedList list;
  if (path.empty()) return list;
  std::ifstream in(path, std::ios::binary);
  const std::string text((std::istreambuf_iterator<char>(in)), std::istreambuf_iterator<char>());
  if (!in && !in.eof()) throw StartFailure(exit_config, "compliance.blocked_list: cannot read " + path + '.');
  std::string all;
  for (const auto& wrong : list.load(text))
    all += (all.empty() ? "" : "\n") + path + ": " + wrong.field + ": " + wrong.detail.in(Lang::en);
  if (!all.empty()) throw StartFailure(exit_config, all);
  return list;
}
}  // namespace

bool windows_are_always_open(const Config& config) {
  return config.settlement.windows == WindowUse::always_open ||
         (config.settlement.windows == WindowUse::by_environment &&
          config.environment == Environment::development);
}

Policy policy_of(const Config& config) {
  Policy policy{.blocked = blocked_list(config.compliance.blocked_list),
                .windows_always_open = windows_are_always_open(config),
                .outside_window = config.settlement.outside_window,
                .insufficient_funds = config.settlement.insufficient_funds};
  ensure(policy.limits.set(config.settlement.amount_limits).empty(), "the configuration was checked");
  return policy;
}

std::function<std::vector<Text>(const std::string&)> listed_in(const std::shared_ptr<const Policy>& policy) {
  if (policy->blocked.size() == 0) return {};
  return [policy](const std::string& name) { return hits_in(name, policy->blocked); };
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
