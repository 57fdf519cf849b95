// The last hours of each connection to a bank, for pictures: how fast it answered, and how much was in doubt.
#pragma once
#include "messages/bank_watch.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace settled {

/// Notes a moment each half minute, for twelve hours. In memory only: each start begins a new history.
class BankHistory {
 public:
  static constexpr Micros every = 30'000'000;
  void note(Micros now, const std::vector<ConnectorView>& connectors);

  struct Moment {
    std::int64_t p50_ms = -1, p95_ms = -1, failed_calls = -1, in_doubt = -1, waiting = -1;  // -1: not known
    std::vector<Sum> money_in_doubt;
  };
  /// The time of the first moment; 0: there is none yet.
  Micros from() const { return length_ == 0 ? 0 : (last_ - length_ + 1) * every; }
  const std::map<std::string, std::deque<Moment>, std::less<>>& connectors() const { return connectors_; }

 private:
  static constexpr std::int64_t moments_max = 12 * 120;

  std::int64_t last_ = 0;    // the newest moment, counted since 1970
  std::int64_t length_ = 0;  // of each connector's moments
  std::map<std::string, std::deque<Moment>, std::less<>> connectors_;
};

}  // namespace settled
