// The slices of a payout, the dead letters, or the payments of a file.
#pragma once
#include "apps/settlectl/client/api_json.hpp"

namespace settled::ctl {

/// A table, and below it why each has failed, waits or has come back.
void print_slices(const std::vector<json>& slices);
}  // namespace settled::ctl
