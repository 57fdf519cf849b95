// A text that is neither swapped out nor in a core dump, and is wiped at its end.
#pragma once
#include <memory>
#include <string_view>

namespace settled {

class LockedText {
 public:
  LockedText() = default;
  /// If RLIMIT_MEMLOCK has no room for it, it may be swapped out. Throws std::bad_alloc.
  explicit LockedText(std::string_view text);

  std::string_view view() const { return {pages_.get(), pages_ ? pages_.get_deleter().size : 0}; }

 private:
  struct Wipe {
    std::size_t size;
    void operator()(char* pages) const;
  };
  std::unique_ptr<char, Wipe> pages_;
};
}  // namespace settled
