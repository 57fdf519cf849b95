// Turns the configuration into settings of the engine.
#pragma once
#include "actors/scheduler.hpp"
#include "config/config.hpp"
#include "domain/rules/rules.hpp"

namespace settled {
bool windows_are_always_open(const Config& config);

Policy policy_of(const Config& config);

/// The daily sum of one client in each currency. One that is not set is 0 in production, and has no limit
/// in development.
std::function<std::int64_t(Currency)> daily_max(const FundingLimits& sums, Environment environment);
/// All settings except the actors.
SchedulerSettings scheduler_settings(const Config& config);
}  // namespace settled
