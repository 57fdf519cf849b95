// Own transfers in the ledger: what they may take, who must agree, and their arrival
// (domain/books/own_transfer.hpp).
#pragma once
#include "ledger/operations/fact_book.hpp"
#include "ledger/state/daily_sums.hpp"
#include "messages/books/own_books.hpp"
#include "messages/differences.hpp"

namespace settled {

class OwnTransfers {
 public:
  OwnTransfers(const LedgerBookSettings& settings, LedgerCore& core, RecordBook& records,
               const OpenOrders& open, Breaks& breaks, DailySums& sums, SettlementSteps& steps,
               FactBook& facts)
      : settings_(settings),
        core_(core),
        records_(records),
        open_(open),
        breaks_(breaks),
        sums_(sums),
        steps_(steps),
        facts_(facts) {}

  /// Asks the database. A transfer is checked when it comes and again when it leaves, and both are rare.
  std::function<TreasuryFacts(const SettlementOrder&)> look_up = [](const SettlementOrder&) {
    return TreasuryFacts{};
  };

  // Of a planned transfer.
  std::optional<Refusal> cannot_open(const Settlement& s) const;
  FoundReasons reasons_for_review(const Caller& caller, const Settlement& s) const;
  void note_opened(const Caller& caller, const SettlementPtr& s, LedgerBatch& batch);
  /// Of one that has waited.
  std::optional<Refusal> cannot_leave(const Settlement& s) const;

  /// What its arrival is booked with, so that a statement's line finds it.
  static const std::string& reference_of(const Settlement& s, bool ours);
  std::optional<Refusal> cannot_arrive(const OwnTransfer& transfer) const;
  // REQUIRES: `cannot_arrive` has no objection.
  void book_arrival(const OwnTransfer& transfer, const OwnArrival& shown, LedgerBatch& batch);
  RecordsFound confirm_arrival(const ConfirmArrival& request, const OwnTransfer& transfer,
                               LedgerBatch& batch);
  RecordsFound approve_arrival(const DecideRecord& request, const OwnTransfer& transfer, LedgerBatch& batch);

  /// Keeps the breaks `not_arrived` in step with these.
  void follow(std::span<const OwnTransfer> under_way, LedgerBatch& batch);

  /// Returns false if its account has spent the money.
  bool undo_arrival(const FalseArrival& arrival, LedgerBatch& batch);

 private:
  TreasuryFacts facts_about(const Settlement& s) const;
  std::optional<Refusal> credit_is_booked(const OwnTransfer& transfer) const;
  bool safeguards(AccountId account) const;
  bool leaves_cover(const Settlement& s) const;
  std::optional<Refusal> beyond_fees(const Settlement& sweep, const TreasuryFacts& known) const;
  std::optional<Refusal> beyond_cover(const Settlement& s, const TreasuryFacts& known) const;
  /// Both without `s`, and after the other transfers that are ordered.
  Total stated_surplus(const Settlement& s, const TreasuryFacts& known) const;
  Total surplus_in_books(const Settlement& s, const TreasuryFacts& known) const;
  /// It was made outside, and a break has its debit.
  bool explains_a_debit(const Settlement& s) const;
  std::optional<DailySums::Limit> limit_of(const Caller& caller, Currency currency) const;

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  RecordBook& records_;
  const OpenOrders& open_;
  Breaks& breaks_;
  DailySums& sums_;
  SettlementSteps& steps_;
  FactBook& facts_;
};

}  // namespace settled
