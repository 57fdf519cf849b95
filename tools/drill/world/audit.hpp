// Reads the ledger at the end of a seed, and compares it with the banks' books.
#pragma once
#include "tools/drill/world/scene.hpp"

namespace settled::drill::world {

/// Adds what is wrong to the findings of the scene and of its obligations. Returns the francs that the seed's
/// losses must have put into suspense.
std::int64_t audit(Scene& scene, House& house);

}  // namespace settled::drill::world
