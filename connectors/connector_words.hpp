// What the approver of a connector reads.
#pragma once
#include "domain/records/words.hpp"

namespace settled {

/// Returns a sentence for each setting that can cost money, also if it has its default. The accounts that the
/// approval opens follow, and then the other settings that the proposal names.
/// REQUIRES: the proposal is no removal.
InWords connector_in_words(const Record& proposal);

}  // namespace settled
