// A page of a list that is in memory as a whole.
#pragma once
#include <algorithm>
#include <cstdint>
#include <functional>
#include <limits>
#include <ranges>
#include <string_view>

namespace settled {

struct ListPart {
  std::int64_t cursor = 0;  // 0: from the beginning
  int limit = std::numeric_limits<int>::max();
};

struct ListSlice {
  std::int64_t first = 0, end = 0;
  std::int64_t next_cursor = 0;  // 0: the list ends here
};

/// A cursor holds the position and a hash of the name of its page's last item. The next page begins behind
/// that item, wherever it has moved. If it is gone, the page begins where it stood.
ListSlice slice_of(const auto& all, ListPart part, const auto& name_of_item) {
  constexpr std::int64_t hashes = std::int64_t{1} << 32;
  const auto hash_of = [&](const auto& item) {
    std::uint32_t hash = 2'166'136'261;  // FNV-1a, which is the same on each node
    for (const char c : std::invoke(name_of_item, item))
      hash = (hash ^ static_cast<unsigned char>(c)) * 16'777'619U;
    return std::int64_t{hash};
  };
  const auto is_last = [&](const auto& item) { return hash_of(item) == part.cursor % hashes; };
  const std::int64_t size = std::ssize(all), shown = part.cursor / hashes;
  ListSlice slice;
  if (shown > 0 && shown <= size && is_last(*std::next(all.begin(), shown - 1)))
    slice.first = shown;
  else if (shown > 0) {
    const auto moved = std::ranges::find_if(all, is_last);
    slice.first = moved != all.end() ? std::distance(all.begin(), moved) + 1 : std::min(shown - 1, size);
  }
  slice.end = std::min(slice.first + part.limit, size);
  if (slice.end < size)
    slice.next_cursor = slice.end * hashes + hash_of(*std::next(all.begin(), slice.end - 1));
  return slice;
}

/// For a list whose items keep their places.
struct Nameless {
  std::string_view operator()(const auto&) const { return {}; }
};

}  // namespace settled
