// The general ledger: sums by day, the trial balance that follows from them, and the chart that numbers its
// accounts.
#pragma once
#include "domain/account.hpp"
#include "domain/books/total.hpp"
#include "domain/calendars/calendar.hpp"
#include "domain/records/record.hpp"

#include <map>
#include <span>

namespace settled {

/// An account of the house, or all wallets or all vostros of a currency.
struct LedgerAccount {
  Currency currency = {};
  AccountKind kind = AccountKind::wallet;
  AccountId id = {};

  static LedgerAccount of(Currency currency, AccountKind kind, AccountId id) {
    return {currency, kind, of_a_customer(kind) ? AccountId{} : id};
  }
  friend auto operator<=>(const LedgerAccount&, const LedgerAccount&) = default;
};

struct Turnover {
  Total debits = 0, credits = 0;
  Total overdrawn = 0;  // by how much the balances below zero have grown

  /// `amount` is a debit.
  void add_entry(AccountKind kind, std::int64_t amount, std::int64_t balance_after);
};
using DaySums = std::map<std::pair<Date, LedgerAccount>, Turnover>;

/// Whole days of UTC.
struct Days {
  Date first = {}, last = {};
};
/// Of "2026-12-31" or "2026-12".
std::optional<Days> days_of_period(std::string_view period);

/// The numbers that the house's accountant uses, by an account's id or kind.
class Chart {
 public:
  Chart() = default;
  Chart(const Records& records, Micros now);
  bool exists() const { return !numbers_.empty(); }
  /// Empty: it has a gap here.
  std::string number_of(const LedgerAccount& account) const;
  /// "5211:nostro:acc_…", for a journal in plain text.
  std::string path_of(const LedgerAccount& account) const;

 private:
  std::map<std::string, std::string, std::less<>> numbers_;
};
extern const RecordType chart_type;

struct TrialBalance {
  /// A balance is positive if it is a debit.
  struct Row {
    std::string name = {};
    Total opening = 0, debits = 0, credits = 0;
    Total closing() const { return opening + debits - credits; }
  };
  Days days = {};
  std::map<LedgerAccount, Row> rows = {};
  Chart chart = {};
  bool closed = false;

  /// Returns the rows by currency, and then by their numbers in the chart, digit by digit.
  std::vector<std::pair<LedgerAccount, Row>> in_chart_order() const;
  std::map<Currency, Row> totals() const;
  /// The accounts for which a chart has no number.
  std::vector<std::string> gaps() const;
};
/// Where an account stands in the balance sheet or in the income statement.
enum class AccountClass : char { asset = 'A', liability = 'L', equity = 'E', revenue = 'R', expense = 'X' };
AccountClass class_of(AccountKind kind);

/// Without names and chart. REQUIRES: the sums end with the last day.
TrialBalance trial_balance_of(const DaySums& sums, Days days);

/// Entries that were posted together, or the sums of a day.
struct PostedJournal {
  struct Line {
    LedgerAccount account = {};
    AccountId customer = {};  // the wallet or vostro
    Total amount = 0;         // a debit is positive
  };
  Date day = {};
  std::string id = {}, type = {}, reference = {}, text = {}, value_date = {};
  std::vector<Line> lines = {};
};
/// One for each day and currency.
std::vector<PostedJournal> journals_by_day(const DaySums& sums);

}  // namespace settled
