// When a file sender tries something again.
#pragma once
#include "text/time.hpp"

#include <algorithm>
#include <optional>
#include <string_view>

namespace settled {

/// Whether this moment is within "06:00-20:00", in UTC. An empty text is all day. Nothing: the text is wrong.
inline std::optional<bool> within_hours(std::string_view hours, Micros at) {
  if (hours.empty()) return true;
  const auto dash = hours.find('-');
  const auto from = minutes_from(hours.substr(0, dash)), to = minutes_from(hours.substr(dash + 1));
  if (!from || !to || from == to) return std::nullopt;
  const auto minute = at / (60 * one_second) % 1'440;
  return *from < *to ? minute >= *from && minute < *to : minute >= *from || minute < *to;
}

/// Pauses that double. Its times are of the steady clock.
class Pace {
 public:
  bool is_due(Micros now) const { return now >= due_at_; }
  /// True until the pauses have grown to their longest.
  bool hurries() const { return hurries_; }

  void done(Micros now, Micros longest) {
    hurries_ = pause_ < longest;
    due_at_ = now + std::min(pause_, longest);
    pause_ = 2 * std::min(pause_, longest);
  }
  void put_off(Micros until) { due_at_ = until; }
  void at_the_latest(Micros then) {
    due_at_ = std::min(due_at_, then);
    hurries_ = true;
  }
  /// The next time is now, and the pauses are short again.
  void hurry() { *this = {}; }

 private:
  Micros due_at_ = 0, pause_ = one_second / 10;
  bool hurries_ = true;
};
}  // namespace settled
