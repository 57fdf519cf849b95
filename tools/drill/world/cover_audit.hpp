// Compares the cover with a sum that is made without settled.
#pragma once
#include "tools/drill/world/scene.hpp"

#include <list>

namespace settled::drill::world {

/// Also funds a customer with money that comes later, and returns the signed proof. Throws Broken with what
/// is wrong. REQUIRES: these are all scenes of one settled, and each has passed its audit.
std::string audit_cover(std::list<Scene>& scenes, House& house);
}  // namespace settled::drill::world
