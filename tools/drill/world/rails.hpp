// The drill of the rails of wallets: pawaPay and PI-SPI lose answers and pay late, other houses pay in,
// people refund and recall, and settled is killed. In the end each wallet has what the rail's own books say.
#pragma once

#include "tools/drill/options.hpp"

namespace settled::drill::world {

/// Returns what is wrong; empty: nothing.
std::string play_rails(const Options& options, std::uint64_t seed);

}  // namespace settled::drill::world
