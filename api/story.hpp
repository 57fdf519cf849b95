// The events of a payment in sentences. A sentence says only what its event has recorded.
#pragma once
#include "api/access/viewer.hpp"

#include <vector>

namespace settled {

/// The events as this viewer may see them, each with its sentence if there is one for its kind.
std::vector<EventView> as_story(const std::vector<EventView>& events, const Viewer& viewer);

}  // namespace settled
