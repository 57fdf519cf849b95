// Journal entries by two people.
//
// An entry must be no way around a rule. So what has rules of its own goes through them: an item in suspense
// through its break, and money of a payment through its facts. A funding and an own transfer are refused,
// because they have their own routes.
#pragma once
#include "ledger/operations/break_operations.hpp"
#include "messages/books/own_books.hpp"

namespace settled {

/// What the database knows about an entry.
struct EntryFacts {
  BreakFacts item = {};
  PastPayment payment = {};          // empty if it is that of the item
  std::int64_t suspense_rest = 0;    // the part of its balance that no item explains
  SettlementId like_refund_of = {};  // a customer gets what it has paid with this
  std::optional<Refusal> reference_taken = {};
  bool undoes_entry_without_line = false;  // so it brings no money in
};

class JournalOperations {
 public:
  JournalOperations(const LedgerBookSettings& settings, LedgerCore& core, RecordBook& records,
                    const OpenOrders& open, const FundsCheck& funds, FactBook& facts, BreakOperations& breaks)
      : settings_(settings),
        core_(core),
        records_(records),
        open_(open),
        funds_(funds),
        facts_(facts),
        breaks_(breaks) {}

  /// With the account and the kind of each line, and the lines of a reversal. An account of the house that
  /// was never needed stays empty.
  Result<JournalEntry> completed(JournalEntry entry) const;
  /// REQUIRES: its entry is completed.
  EntryProposed propose(ProposeEntry request, const EntryFacts& known, LedgerBatch& batch);
  RecordsFound approve(const DecideRecord& request, const JournalEntry& entry, EntryFacts known,
                       LedgerBatch& batch);

  /// The line whose account the journal names: that at a bank, if there is one.
  static const JournalEntry::Line& main_line(const JournalEntry& entry);

 private:
  Result<JournalEntry> reversal(const JournalEntry& asked) const;
  std::optional<EntryProposed> asked_before(const std::string& name, const ProposeEntry& request) const;
  std::optional<Refusal> cannot_post(const JournalEntry& entry, const EntryFacts& known) const;
  std::optional<Refusal> check_days(const JournalEntry& entry) const;
  std::optional<Refusal> check_line(const JournalEntry::Line& line) const;
  std::optional<Refusal> check_suspense(const JournalEntry& entry, const EntryFacts& known) const;
  std::optional<Refusal> check_payment(const JournalEntry& entry, const PastPayment& past) const;
  bool is_suspense(const JournalEntry::Line& line, Currency currency) const;
  void post(const std::string& name, const JournalEntry& entry, EntryFacts& known, LedgerBatch& batch);
  JournalId post_lines(const std::string& name, const JournalEntry& entry, LedgerBatch& batch);
  void give_back(const std::string& name, const JournalEntry& entry, PastPayment& past, LedgerBatch& batch);

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  RecordBook& records_;
  const OpenOrders& open_;
  const FundsCheck& funds_;
  FactBook& facts_;
  BreakOperations& breaks_;
};

}  // namespace settled
