// Foresees when an account of ours at a bank or an operator runs dry (docs/guides/treasury.md). It is
// an estimate, and moves no money.
#pragma once
#include "domain/account.hpp"
#include "domain/calendars/window.hpp"
#include "text/time.hpp"

#include <map>
#include <span>
#include <vector>

namespace settled {

/// So many earlier weeks say what is usual.
inline constexpr int liquidity_weeks = 4;

/// Amounts are in minor units.
struct LiquidityFacts {
  struct Hour {
    std::int64_t came_in = 0, went_out = 0;
  };
  struct Due {
    Micros at = 0;
    std::int64_t amount = 0;
  };

  Account account;
  std::map<Micros, Hour> hours = {};       // what payments have moved, by the beginning of the hour
  Micros known_from = 0, known_until = 0;  // in this time, a missing hour has moved nothing
  std::vector<Due> due = {};               // it is ordered, and holds no money yet
  bool follows_windows = false;            // a bank pays nothing on a closed day; an operator does
  // The same for merchants' settlements, which are a part of `hours` but not of `due`.
  std::map<Micros, Hour> hours_of_merchants = {};
  std::vector<Due> due_to_merchants = {};
  /// Treasury transfers to the account that have not arrived, also those that wait for approval.
  std::int64_t incoming = 0;
};

struct LiquidityOutlook {
  struct Point {
    Micros at = 0;
    std::int64_t available = 0;
  };

  Account account;
  std::vector<Point> expected = {};  // now, and then at each full hour
  std::int64_t queued = 0, scheduled = 0;
  int weeks = 0;  // that it has learnt from
  Micros next_cut_off = 0;
  Micros runs_dry_at = 0;   // 0: the money lasts
  Micros add_by = 0;        // the last moment before that at which the banks are open, or now
  std::int64_t to_add = 0;  // so that it lasts to the end of `expected`
  bool urgent = false;
  /// The own transfer to make now, and its last moment. 0: none is needed yet.
  std::int64_t refill = 0;
  Micros refill_by = 0;
  /// The one sum that people are advised to send, and its last moment. Only this figure counts `incoming`,
  /// because no payment can use that money yet.
  std::int64_t recommended = 0;
  Micros recommended_by = 0;
  std::int64_t incoming = 0;
};

/// Looks ahead to the last cut-off of the second business day, and at most a week. `sessions` are those of
/// the account's currency in the coming week, in their order.
LiquidityOutlook foresee(const LiquidityFacts& facts, std::span<const WindowAnswer> sessions, Micros now);
}  // namespace settled
