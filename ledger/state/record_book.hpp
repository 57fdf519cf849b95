// Records: settings that people change while the program runs. Each change is checked by its type. If money
// depends on it, a second person approves it.
#pragma once
#include "domain/recovery/recovery_records.hpp"
#include "ledger/state/ledger_core.hpp"
#include "messages/records.hpp"

#include <span>

namespace settled {

/// The refusal for a system that asks for what two people decide.
Refusal not_a_person(const Caller& caller);

class RecordBook {
 public:
  /// `two_people`: a change that widens a right is a proposal, too.
  explicit RecordBook(Records records, std::span<const RecordType> types = record_types(),
                      bool two_people = false)
      : records_(std::move(records)),
        types_(types),
        two_people_(two_people),
        has_recovery_hold_(settled::has_recovery_hold(records_)) {}

  const Records& records() const { return records_; }
  bool has_recovery_hold() const { return has_recovery_hold_; }
  RecordsFound read(const ReadRecords& question) const;
  RecordsFound change(const ChangeRecord& request, Micros now, LedgerCore& core, LedgerBatch& batch);
  /// A change that needs no second person, whatever its type says. `event` reports it.
  RecordsFound change_alone(const ChangeRecord& request, std::string_view event, Micros now, LedgerCore& core,
                            LedgerBatch& batch);
  /// A change that needs a second person, whatever its type says. REQUIRES: its caller may ask for it.
  RecordsFound propose(const ChangeRecord& request, Micros now, LedgerCore& core, LedgerBatch& batch);
  /// Proposes one of the records that the approved request `whole` writes, in the name of its requester.
  void propose_part(const Record& part, const Record& whole, Micros now, LedgerCore& core,
                    LedgerBatch& batch);
  /// Returns what `approver` would send to approve this proposal.
  DecideRecord approval_by(const Caller& approver, const Record& proposal) const;
  /// Ends a proposal that has nothing left to decide. Does nothing if there is none.
  void withdraw(std::string_view kind, const std::string& name, const std::string& reason, Micros now,
                LedgerCore& core, LedgerBatch& batch);
  /// As far as it depends on the person and the digest.
  std::optional<Refusal> cannot_decide(const DecideRecord& request) const;
  RecordsFound decide(const DecideRecord& request, Micros now, LedgerCore& core, LedgerBatch& batch);
  MadeWithKey revoke_stolen(const RevokeStolenKey& request, Micros now, LedgerCore& core, LedgerBatch& batch);

 private:
  const RecordType* type(std::string_view name) const;
  bool widens(const RecordType& type, const Record& asked, const Caller& caller) const;
  RecordsFound new_version(const ChangeRecord& request, RecordState state, std::string_view event, Micros now,
                           LedgerCore& core, LedgerBatch& batch);
  /// A key that two people have made replaces an older one: that one ends after its overlap.
  void end_replaced_key(const DecideRecord& request, Micros now, LedgerCore& core, LedgerBatch& batch);
  void add(Record record, std::string_view event, LedgerCore& core, LedgerBatch& batch);

  Records records_;
  std::span<const RecordType> types_;
  bool two_people_;
  bool has_recovery_hold_;  // Each order asks this, so it is kept.
};

}  // namespace settled
