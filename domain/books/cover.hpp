// The cover of a currency at the end of a day: what we owe customers, against what banks and operators say
// that they hold for them. Our own figure for an account is no evidence, so it appears nowhere.
//
// Both sides follow the bank's clock. What we owe by our books is corrected by the items that are open in
// the reconciliation at the end of that day, so a payment is owed until the day on which the bank debits it.
#pragma once
#include "domain/books/own_transfer.hpp"
#include "domain/books/trial_balance.hpp"

#include <functional>

namespace settled {

/// What a bank or an operator has said of a safeguarding account.
struct StatedBalance {
  Account account = {};
  std::optional<Total> balance = {};  // nothing: its statement is missing
  std::string statement = {};         // the id of its file; empty: the operator's API has answered
  std::string sha256 = {};            // of that file or answer
  Micros stated_at = 0;               // when we got it
  bool is_idle = false;  // The day has no statement. The next one opens with the balance of the one before.
};

/// Whether the banks of a currency work on a day.
using IsBusinessDay = std::function<bool(const Records&, Currency, Date)>;

/// Returns the first day of what still counts as in transit at the end of `day`: fewer than `transit_days`
/// business days have followed it. The result is after `day` if nothing counts.
Date first_day_in_transit(Date day, int transit_days, const std::function<bool(Date)>& is_business_day);

/// Items of one kind that a bank and our books do not both have at the end of a day.
struct OpenMoney {
  /// What they are on the side that has them, or will have them.
  enum class Is : std::uint8_t {
    payment,      // A rail has reported it, and no break doubts it.
    booking,      // It changes a customer's account, on the word of people or of a statement.
    unexplained,  // Nothing says whose it is.
  };
  bool is_at_bank = false;  // Otherwise it is only in our books.
  Is is = Is::unexplained;
  Date day = {};
  std::int64_t count = 0;
  Total owed = 0;  // What their booking adds to our debts. Its sign is that of each one.
};

enum class CorrectionKind : std::uint8_t { not_debited, not_credited, debited, credited, unexplained };
std::string_view to_string(CorrectionKind kind);
/// The other kinds count as payments in transit.
constexpr bool counts_as_suspense(CorrectionKind kind) {
  return kind == CorrectionKind::credited || kind == CorrectionKind::unexplained;
}

enum class CoverState : std::uint8_t { covered, shortfall, missing };
std::string_view to_string(CoverState state);

struct Cover {
  /// An own transfer that neither balance has or, below zero, both.
  struct InTransit {
    SettlementId transfer = {};
    std::int64_t amount = 0;
    std::optional<Date> debited = {};
  };
  struct Correction {
    std::int64_t count = 0;
    Total amount = 0;
  };
  Currency currency = {};
  Date day = {};
  // What we owe. One customer's overdraft does not lower it.
  Total wallets = 0, vostros = 0, payments_in_transit = 0, suspense = 0;
  std::vector<StatedBalance> accounts = {};
  int transit_days = 0;
  std::vector<InTransit> in_transit = {};
  Date in_transit_from = {};  // Earlier items are overdue.
  /// `payments_in_transit` and `suspense` include them.
  std::map<std::pair<AccountId, CorrectionKind>, Correction> corrections = {};

  Total owed() const { return wallets + vostros + payments_in_transit + suspense; }
  /// As far as it is known.
  Total held() const;
  Total surplus() const { return held() - owed(); }
  CoverState state() const;
  /// True if a statement is missing although we owed something. A day on which we owed nothing needs none.
  bool lacks_a_statement() const { return state() == CoverState::missing && owed() != 0; }
  /// Null: it is no safeguarding account.
  const StatedBalance* stated(AccountId account) const;

  /// `unclaimed`: the credits in suspense. A loss there does not make up for them.
  void count_debts(const DaySums& sums, Total unclaimed);
  /// Moves open items to the bank's day. An item that is unexplained or overdue never lowers what we owe.
  void correct(AccountId account, const OpenMoney& items);
  /// True if one statement has shown its debit, and the other one could show its credit and does not.
  bool may_count(const OwnTransfer& transfer) const;
  /// `unexplained`: credits that people have booked as the house's own. They may be its arrival or its
  /// return, which a balance has already.
  void count_in_transit(const OwnTransfer& transfer, Total unexplained);
  /// Takes it off if one bank has credited it before the other has debited it.
  void count_once(const OwnTransfer& transfer);
};

/// Older statements say too little to let money leave the safeguarding accounts.
inline constexpr std::chrono::days cover_age_max{5};

/// The break of a line that fits nothing in our books.
struct StrayLine {
  BreakId id = {};
  AccountId account = {};
  std::int64_t amount = 0;  // a debit is negative
  std::string reference = {};
  Micros found_at = 0;
  bool is_booked = false;  // by people; otherwise it is open
};

/// What the database knows that bears on a new own transfer.
struct TreasuryFacts {
  std::vector<OwnTransfer> transfers = {};  // of the last weeks, under way, or with its reference
  std::vector<StrayLine> strays = {};       // of the last weeks, on its two accounts
  std::optional<Cover> proved = {};         // the newest one that lacks no statement
  Total swept = 0;                          // fees, ever
  Total unclaimed = 0;                      // credits in suspense
  Total unshown = 0;  // what people have put on safeguarding accounts by hand, and no statement shows
};

/// An entry of the clearing account, which every funding by hand passes.
struct ClearingEntry {
  enum class Of : std::uint8_t { customer, bank_account, booking };
  Of of = Of::booking;
  JournalId journal = {};
  AccountId account = {};
  std::int64_t amount = 0;  // a debit is positive
  std::string reference = {};
  Micros at = 0;
  bool shown = false;  // of a bank account: a statement has it
};
/// The fundings, or their rests, for which no statement shows money. Both lists have the oldest first.
std::vector<ClearingEntry> fundings_without_money(std::vector<ClearingEntry> entries);

}  // namespace settled
