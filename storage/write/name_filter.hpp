// A Bloom filter of texts. It never misses one that was added. Any thread may use it.
#pragma once
#include <atomic>
#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

namespace settled {

class NameFilter {
 public:
  explicit NameFilter(std::size_t bytes) : words_(bytes / sizeof(std::uint64_t)) {}

  void add(std::string_view name) {
    const auto [word, bits] = place_of(name);
    words_[word] |= bits;
  }
  bool may_have(std::string_view name) const {
    const auto [word, bits] = place_of(name);
    return (words_[word] & bits) == bits;
  }

 private:
  /// All four bits are in one word, so that a name costs one access to memory.
  std::pair<std::size_t, std::uint64_t> place_of(std::string_view name) const {
    std::uint64_t hash = std::hash<std::string_view>{}(name), bits = 0;
    for (int i = 0; i < 4; ++i, hash >>= 6U) bits |= std::uint64_t{1} << (hash & 63U);
    return {hash % words_.size(), bits};
  }

  std::vector<std::atomic<std::uint64_t>> words_;
};
}  // namespace settled
