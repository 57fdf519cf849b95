// Lists, namesakes and freezes. Each change holds from its commit on. Orders that wait meet it at their turn,
// and payments that hold money are stopped here.
#pragma once

#include "ledger/compliance/customer_operations.hpp"
#include "ledger/operations/settlement_steps.hpp"

#include <map>

namespace settled {

class ComplianceOperations {
 public:
  ComplianceOperations(const LedgerBookSettings& settings, LedgerCore& core, RecordBook& records,
                       ScreeningLists& lists, CustomerBook& book, const OpenOrders& open,
                       const CheckFacts& checks, SettlementSteps& steps, CustomerOperations& customers)
      : settings_(settings),
        core_(core),
        records_(records),
        lists_(lists),
        book_(book),
        open_(open),
        screener_(checks.screener),
        checks_(checks),
        steps_(steps),
        customers_(customers) {}
  /// Throws if a stored list is missing, or is not the one that its record names.
  void load(const std::map<std::string, std::string>& contents, std::int64_t epoch);

  RecordsFound change_list(const ChangeList& request, LedgerBatch& batch);
  RecordsFound clear_namesake(const ClearNamesake& request, LedgerBatch& batch);
  Count note_refused(const NoteRefusedParty& request, LedgerBatch& batch);
  CustomersFound change_customer(const ChangeCustomer& request, LedgerBatch& batch);
  /// A freeze, or the end of a freeze, a list, a namesake or a refused party.
  RecordsFound change_record(const ChangeRecord& request, LedgerBatch& batch);
  RecordsFound decide_record(const DecideRecord& request, LedgerBatch& batch);
  Count screen_again(const ScreenAgain&, LedgerBatch& batch);

  HitsFound hits(const ReadHits& question) const;
  WalletNames wallet_names(ReadWalletNames question) const;
  InWords in_words(const Record& proposal) const;

 private:
  using OpenHits = std::map<SettlementId, Reasons>;
  /// Returns the matches that the payments with a hold have now.
  OpenHits open_hits() const;
  /// Stops those that are frozen, or have a match that they did not have before. A payment that was sent ends
  /// as its bank says. Only its reversal can follow it, and that is reviewed.
  void stop_payments(const OpenHits& before, LedgerBatch& batch);
  /// Runs a change of the records, and follows it.
  RecordsFound following(const std::function<RecordsFound()>& change, LedgerBatch& batch);
  void stop_where(const std::function<bool(const Settlement&)>& wanted, LedgerBatch& batch);
  void read_records();
  std::optional<Refusal> cannot_freeze(const Freeze& freeze) const;

  const LedgerBookSettings& settings_;
  LedgerCore& core_;
  RecordBook& records_;
  ScreeningLists& lists_;
  CustomerBook& book_;
  const OpenOrders& open_;
  const Screener& screener_;
  const CheckFacts& checks_;
  SettlementSteps& steps_;
  CustomerOperations& customers_;
  std::map<std::string, ListPtr> contents_;  // in force or proposed, by their SHA-256
  std::int64_t epoch_ = 0, revision_ = 0;
};

}  // namespace settled
