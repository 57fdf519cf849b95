// One seed from its first order to its audit. In each turn the banks act, settled reads what they have sent,
// and the staff works.
#pragma once
#include "tools/drill/world/scene.hpp"

#include <atomic>

namespace settled::drill::world {

/// The turns in which the banks and the staff cause trouble.
inline constexpr int wild_turns = 14;

/// Counts each turn in `turns`. Returns what `audit` returns. Throws Broken if settled does not go on.
std::int64_t play(Scene& scene, House& house, std::atomic<int>& turns);

}  // namespace settled::drill::world
