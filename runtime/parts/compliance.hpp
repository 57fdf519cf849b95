// Sanctions lists: their loader, and their concerns.
#pragma once

#include "runtime/parts/context.hpp"

namespace settled {

void add_screening_concerns(const PartContext& context, std::vector<Concern>& all);

}  // namespace settled
