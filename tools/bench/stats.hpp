// The arithmetic of measuring: repeatable random numbers, percentiles, ratios of rounds.
#pragma once
#include <cstddef>
#include <cstdint>
#include <vector>

namespace settled::bench {

/// splitmix64: one addition and one mixing step per number. The n-th number of a seed can be computed
/// directly.
class Random {
 public:
  explicit Random(std::uint64_t seed) : state_(seed) {}
  std::uint64_t next() { return mix(state_ += 0x9e3779b97f4a7c15ULL); }
  /// A number below `n`. REQUIRES: n < 2^32. The bias is n / 2^32.
  std::uint64_t below(std::uint64_t n) { return ((next() >> 32U) * n) >> 32U; }
  static std::uint64_t mix(std::uint64_t z) {
    z = (z ^ (z >> 30U)) * 0xbf58476d1ce4e5b9ULL;
    z = (z ^ (z >> 27U)) * 0x94d049bb133111ebULL;
    return z ^ (z >> 31U);
  }

 private:
  std::uint64_t state_;
};

/// Draws ranks 0 … n-1. The probability of rank k is proportional to 1 / (k+1)^s.
class Zipf {
 public:
  Zipf(std::size_t n, double s);
  std::size_t draw(Random& random) const;
  double probability(std::size_t rank) const;

 private:
  std::vector<double> up_to_;  // cumulative
};

/// Microseconds, each kept as it is, because a histogram would round the largest ones.
class Latencies {
 public:
  void add(std::int64_t us) { us_.push_back(static_cast<std::uint32_t>(us < 0 ? 0 : us)); }
  void add(const Latencies& others) { us_.insert(us_.end(), others.us_.begin(), others.us_.end()); }
  std::size_t count() const { return us_.size(); }
  /// The smallest value, in milliseconds, that at least `percent` of all values do not exceed. 0 if there are
  /// none.
  double ms(double percent) const;

 private:
  mutable std::vector<std::uint32_t> us_;
};

struct Spread {
  double median = 0, min = 0, max = 0;
};
/// For an even number of values, the mean of the two in the middle.
double median(std::vector<double> values);
Spread spread_of(const std::vector<double>& values);
/// Our values divided by theirs, round by round. Rounds with a reference of 0 are left out.
std::vector<double> ratios(const std::vector<double>& ours, const std::vector<double>& theirs);
/// True if the reference doubles between rounds. Then other programs on this machine disturb the measurement.
bool unsteady(const std::vector<double>& reference);

}  // namespace settled::bench
