// An error in whole sentences, for a person who does not read JSON.
#pragma once
#include "text/text.hpp"

#include <string>

namespace settled {

/// "The cell is empty. Needed: an amount." `needed` may be empty.
std::string sentences(const Text& what_is_wrong, const Text& needed, Lang lang);

}  // namespace settled
