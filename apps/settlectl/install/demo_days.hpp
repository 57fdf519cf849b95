// The days of a small payment house, generated: merchants, their customers, banks, a weekly payroll, and a
// treasurer.
#pragma once
#include "apps/settlectl/install/past_server.hpp"

namespace settled::ctl {

/// Lives from that midnight until now, and leaves some work for people. REQUIRES: the demo's banks are open.
void live_through_days(const Context& context, PastServer& server, Micros first_day);
}  // namespace settled::ctl
