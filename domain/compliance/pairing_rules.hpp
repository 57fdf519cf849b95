// What the index of a list must know of how words are paired.
#pragma once

#include <cstddef>

namespace settled {

inline constexpr std::size_t short_word_max = 5;
/// Each side with words left over needs one more pair.
constexpr int pairs_needed(int more, int fewer) { return 1 + (more > 0) + (fewer > 0); }

}  // namespace settled
