// The demo's merchant. Both functions may be called again.
#pragma once

#include "apps/settlectl/client/api_json.hpp"

namespace settled::ctl {

inline constexpr const char* demo_bakery = "fournil";

/// With its price, three collections and its plan.
void open_bakery_with_takings(const Context& context);
/// Returns the id of its newest settlement.
std::string await_bakerys_payout(const Context& context);

}  // namespace settled::ctl
