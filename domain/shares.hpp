// What all clients use together has a share for each: connections, bytes of requests, waiting requests,
// streams, sessions.
//
// A share is named after its participant. An eighth of the whole is kept for the house, and a sixteenth for
// requests without a valid key. Of the rest, a participant may hold as much as all participants leave free.
// So one alone gets half, two get a third each, and the next one still finds room.
#pragma once
#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>

namespace settled {

inline constexpr std::string_view share_of_house = "", share_of_strangers = "?";

/// For what is refused when a share is used up. Thread-safe. The house is not counted: only the whole limits
/// it.
class Shares {
 public:
  /// It is given back when its last copy is gone.
  using Place = std::shared_ptr<void>;

  explicit Shares(std::size_t whole = 0);
  bool has_room(std::string_view share, std::size_t wanted = 1) const;
  /// Also without room.
  Place take(std::string_view share, std::size_t wanted = 1) const;

 private:
  struct Counts;
  std::shared_ptr<Counts> counts_;
};

/// For what is never refused: the share that gives a place up when the whole is in use.
/// REQUIRES: `used` is not empty.
std::string share_to_give_way(const std::map<std::string, std::size_t>& used, std::size_t whole);

/// For a queue: the shares take turns, however long the line of one of them is.
class ShareTurns {
 public:
  /// The first item of the share whose last turn is longest ago. REQUIRES: `queue` is not empty.
  template <class Queue, class ShareOf>
  auto next_in(Queue& queue, ShareOf share_of) {
    const auto next =
        std::ranges::min_element(queue, {}, [&](const auto& item) { return last_turns_[share_of(item)]; });
    last_turns_[share_of(*next)] = ++turns_;
    return next;
  }

 private:
  std::map<std::string, std::uint64_t> last_turns_;
  std::uint64_t turns_ = 0;
};

}  // namespace settled
