// What the approver of a connector reads.
#pragma once
#include "domain/records/words.hpp"

namespace settled {

/// Returns a sentence for each setting that the proposal names, and for each default that can cost money. The
/// settings that can pay twice come first, and then the accounts that the approval opens.
/// REQUIRES: the proposal is no removal.
InWords connector_in_words(const Record& proposal);

}  // namespace settled
