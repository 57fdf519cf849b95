// All catalogues: a stored text names its phrase, and not the catalogue.
#pragma once
#include "text/text.hpp"

#include <span>

namespace settled {

/// A new catalogue is a line in all.cpp.
std::span<const std::span<const Phrase>> catalogues();

}  // namespace settled
