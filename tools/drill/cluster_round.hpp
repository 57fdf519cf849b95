// A round against a cluster: all kinds of money go through random nodes while one strike happens.
#pragma once
#include "tools/drill/rounds.hpp"

namespace settled::drill {

/// The strikes take turns, in an order that is drawn anew each time.
std::string name_of_cluster_strike(const Options& options, int round);

/// Returns when each order has a definite answer and the cluster is whole again. Throws Broken.
void load_and_strike_cluster(Drill& drill, const Plan& plan, const Options& options, int round);
}  // namespace settled::drill
