// Finds the bad ones in a list that was refused as a whole.
#pragma once
#include <cstddef>
#include <iterator>
#include <utility>
#include <vector>

namespace settled {

/// Writes what the database takes of a list. A part that it refuses is halved until the bad one is alone: one
/// among a thousand costs about twenty commits. Returns whether all was written.
///
/// `refused`: the whole part was refused before, so it is not tried again. `together` writes a part; if that
/// fails, it leaves the part as it is and returns false. `alone` writes a single one, or reports that it was
/// refused.
template <class Item, class Together, class Alone>
bool write_in_halves(std::vector<Item> part, bool refused, const Together& together, const Alone& alone) {
  if (part.empty()) return true;
  if (part.size() == 1) return alone(part.front(), refused);
  if (!refused && together(part)) return true;
  const auto middle = part.begin() + static_cast<std::ptrdiff_t>(part.size() / 2);
  std::vector<Item> second(std::make_move_iterator(middle), std::make_move_iterator(part.end()));
  part.erase(middle, part.end());
  const bool first_written = write_in_halves(std::move(part), false, together, alone);
  // If the first half was written, the bad one is in the second half.
  return write_in_halves(std::move(second), first_written, together, alone) && first_written;
}

}  // namespace settled
