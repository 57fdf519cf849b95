// The settings of each connector that can pay accounts at banks.
#pragma once
#include "config/setting.hpp"
#include "domain/rails/routing.hpp"

#include <vector>

namespace settled {

std::vector<Setting<PayoutOffer>> payout_settings();
}  // namespace settled
