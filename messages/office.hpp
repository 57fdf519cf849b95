// The questions of the back office. storage/read/pg_reader answers them, unless another is named.
#pragma once
#include "domain/liquidity.hpp"
#include "messages/previews.hpp"
#include "messages/reading.hpp"

namespace settled {

/// Payments of all kinds, the newest first.
struct ListActivity {  // answer: ActivityPage
  ListSettlements filters;
};
struct ActivityItem {
  Settlement first;
  PaymentOutcome outcome = PaymentOutcome::pending;
  std::string_view stage = {};
  std::int64_t fee = 0;  // of all its legs that have not failed
};
struct ActivityPage : Page<ActivityItem> {
  std::map<AccountId, Account> accounts;  // the wallets and vostros that they move
};

/// What was ordered on a day of UTC.
struct ReadOverview {  // answer: Overview
  Micros day = 0;
  ListSettlements visible;
  bool with_balances = false;
};
/// Amounts are decimal texts, because a sum can be larger than an int64.
struct Overview {
  struct Sums {
    std::int64_t succeeded = 0, failed = 0, open = 0;
    std::string amount, fees;
  };
  struct OfCurrency {
    Sums day;
    std::string money_in, money_out;  // of a participant's wallets
    std::map<Micros, Sums> hours;
    std::map<Micros, std::string>
        balances;  // of the house's accounts at banks and operators, or of a participant's own
  };
  std::map<Currency, OfCurrency> currencies;
};

/// The same sums for several days.
struct ReadVolumes {  // answer: Volumes
  enum class By : std::uint8_t { day, bank, participant };
  By by = By::day;
  TimeRange days;
  ListSettlements visible;
};
struct Volumes {
  struct Row {
    Currency currency;
    std::string of;
    Overview::Sums sums;
  };
  std::vector<Row> rows;
};

struct ReadBalances {  // answer: BalanceCourse
  AccountId account;
  TimeRange time;
};
struct BalanceCourse {
  std::map<Micros, std::string> balances;
};

/// All events but the steps of settlements, the newest first.
struct ListAudit {   // answer: EventPage
  std::string kind;  // its beginning
  std::string client;
  std::int64_t before = 0;
  int limit = 50;
  TimeRange time = {};
};

struct ReadLiquidity {  // answer: LiquidityFound
  Micros now = 0;
};
struct LiquidityFound {
  std::vector<LiquidityFacts> accounts;
};

inline ReadSessions sessions_for(const LiquidityFound& found) {
  ReadSessions question;
  for (const LiquidityFacts& one : found.accounts) question.currencies.push_back(one.account.currency);
  return question;
}

inline std::vector<LiquidityOutlook> foresee_all(const LiquidityFound& found, SessionsFound windows,
                                                 Micros now) {
  std::vector<LiquidityOutlook> all;
  all.reserve(found.accounts.size());
  for (const LiquidityFacts& one : found.accounts)
    all.push_back(foresee(one, windows.sessions[one.account.currency], now));
  return all;
}

}  // namespace settled
