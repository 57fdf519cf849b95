// Keys and identities that were made under looser rules than those of production, which now stop them.
#pragma once
#include "domain/concerns.hpp"
#include "domain/records/record.hpp"

namespace settled {

/// Returns an alert for each one that is neither replaced nor revoked, and whose client needs more than to
/// read.
std::vector<Concern> stopped_keys(const Records& records, bool refuses_test_keys, Micros now);

}  // namespace settled
