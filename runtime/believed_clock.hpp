// The date for work that cannot be undone: partitions, reports of days, the archive and purges.
//
// The database often has our clock, so comparing the two does not find a wrong date. This clock goes on from
// the start by the time that has really passed, and does not follow a jump ahead.
#pragma once
#include "domain/clock.hpp"
#include "text/time.hpp"

#include <atomic>

namespace settled {

class BelievedClock {
 public:
  BelievedClock(Clock wall, Clock steady)
      : wall_(std::move(wall)), steady_(std::move(steady)), origin_(wall_() - steady_()) {}

  /// A start more than a year after the ledger's last event is such a jump, too. 0: there is no event.
  void ledger_ends_at(Micros last_event) {
    if (last_event != 0 && wall_() - last_event > micros(std::chrono::days(366)))
      origin_ = last_event - steady_();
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
