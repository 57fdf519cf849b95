// The date for work that cannot be undone: partitions, reports of days, the archive and purges.
//
// The database often has our clock, so comparing the two does not find a wrong date. This clock goes on from
// the start by the time that has really passed, and does not follow a jump ahead.
#pragma once
#include "domain/clock.hpp"
#include "text/time.hpp"

#include <atomic>
#include <cstdlib>

namespace settled {

class BelievedClock {
 public:
  BelievedClock(Clock wall, Clock steady)
      : wall_(std::move(wall)), steady_(std::move(steady)), origin_(wall_() - steady_()) {}

  /// A start 90 days after the last believed time is such a jump, too, unless a person has confirmed that
  /// day. 0: there is none.
  void go_on_from(Micros last_believed, Micros confirmed_day) {
    const Micros shown = wall_();
    const bool is_confirmed = std::abs(shown - confirmed_day) < 2 * jump_min;
    if (last_believed != 0 && shown - last_believed > 90 * jump_min && !is_confirmed)
      origin_ = last_believed - steady_();
  }

  Micros now() const {
    const Micros shown = wall_(), counted = origin_ + steady_();
    return shown - counted > jump_min ? counted : shown;
  }
  bool has_jumped() const { return wall_() - now() > jump_min; }

 private:
  static constexpr Micros jump_min = micros(std::chrono::days(1));

  const Clock wall_, steady_;
  std::atomic<Micros> origin_;
};

}  // namespace settled
