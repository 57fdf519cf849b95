// What a client of the house does in another participant's name: payments, nettings, notices to the hub. Up
// to a daily sum it acts alone. Above it two people decide.
//
// A participant can have such a sum for its own clients, too.
#pragma once
#include "domain/access/access.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "ledger/state/daily_sums.hpp"
#include "ledger/state/ledger_core.hpp"
#include "ledger/state/record_book.hpp"
#include "messages/notes.hpp"

namespace settled {

class OnBehalf {
 public:
  OnBehalf(const LedgerBookSettings& settings, LedgerCore& core, RecordBook& records,
           const std::vector<Participant>& participants, DailySums& sums)
      : settings_(settings), core_(core), records_(records), participants_(participants), sums_(sums) {}

  /// True if one person may be behind the caller, so that customers' money has a daily sum, too.
  bool may_be_one_person(const Caller& caller) const;
  /// True if the daily sum of a client of the house applies to this bank's money.
  bool speaks_for_bank(const Caller& caller, std::string_view bic) const;
  /// The participant or bank whose money the caller would move alone. Empty: its own, or the house's.
  std::string in_whose_name(const Caller& caller, const Settlement& s) const;
  /// Why two people must decide. Empty: the caller may act alone.
  Text beyond_daily_sum(const Caller& caller, const std::string& whose, const Money& amount) const;
  void count_on_behalf(const Caller& caller, const Money& amount, LedgerBatch& batch);
  RecordsFound record_notice(const RecordNotice& request, LedgerBatch& batch);
  /// Returns the participant whose failed payout the caller replays to another beneficiary, or an empty text.
  std::string whose_beneficiary_changes(const Caller& caller, const Settlement& replay,
                                        const Settlement& dead) const;

  /// The sum of the caller's own participant that this order uses up. Nothing: there is none.
  std::optional<DailySums::Limit> own_limit(const Caller& caller, const Settlement& s) const;
  bool is_beyond(const DailySums::Limit& limit, const Money& amount) const;
  void count(const DailySums::Limit& limit, const Money& amount, LedgerBatch& batch);

 private:
  /// Nothing: there is no limit.
  std::optional<DailySums::Limit> on_behalf_limit(const Caller& caller, Currency currency) const;

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  RecordBook& records_;
  const std::vector<Participant>& participants_;
  DailySums& sums_;
};

}  // namespace settled
