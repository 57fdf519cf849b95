// The daily report of payments. The API asks storage/read/pg_reader for one. Each night, actors/scheduler
// asks storage/check/pg_books_checker to keep the report of the day that has ended.
#pragma once
#include "domain/money.hpp"
#include "text/time.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace settled {

struct ReadDay {     // answer: DayReport
  std::string date;  // YYYY-MM-DD
  std::string zone;  // where the day begins at 00:00, such as Africa/Accra
};
/// Amounts are decimal text, because a sum can be larger than an int64. `at` is the bank or the operator that
/// has our money; empty: the payments stayed in our ledger.
struct DayReport {
  bool known_zone = true;
  Micros from = 0, to = 0;
  Micros kept_at = 0;  // 0: it was made for this answer
  /// What ended on this day: CONFIRMED, FAILED, EXPIRED or CANCELLED. And what was still open when the report
  /// was made: PENDING, PROCESSING or IN_DOUBT. And what payers got back on this day: RETURNED or
  /// COMPENSATED.
  struct Payments {
    std::string at, kind, state;
    Currency currency;
    std::int64_t count = 0;
    std::string amount, fees;
  };
  std::vector<Payments> payments;
  /// What our ledger has booked there on this day. `other` are fundings, returns and compensations.
  struct Account {
    std::string at;
    Currency currency;
    std::string opening, came_in, went_out, other, closing;
    bool agrees = true;  // the confirmed payments above add up to came_in and went_out
  };
  std::vector<Account> accounts;
};

/// Keeps the report of each day that ended before `until` and has none yet, for the last 31 days at most.
/// Answered with Count.
struct KeepDays {
  std::vector<std::string> zones;
  Micros until = 0;
};

}  // namespace settled
