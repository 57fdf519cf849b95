// Decides about nettings that take several steps. A run is read from the database for each request.
#pragma once

#include "domain/recovery/restored_nettings.hpp"
#include "ledger/commit/decider.hpp"
#include "messages/nettings.hpp"

namespace settled {

/// Each operation returns nothing if its request has to wait for the next batch.
class RunDecider : BatchView {
 public:
  RunDecider(const BatchView& view, Decider& decider) : BatchView(view), decider_(decider) {}

  std::optional<RunFound> open(const OpenNettingRun& request);
  std::optional<RunFound> follow(const FollowNettingRun& request);
  std::optional<RecordsFound> propose(const ProposeNettingChoice& request);
  std::optional<RecordsFound> approve(const DecideRecord& request, const Record& proposal);

 private:
  /// The database has all that a run depends on.
  bool is_stored() const { return batch_.rows.netting_runs.empty() && batch_.rows.nettings.empty(); }
  /// A decision repeats one that a restore has lost, so no instruction leaves.
  bool only_records() const { return sends_nothing(run_) || (run_.at_a_bank() && is_being_restored_); }
  /// Reads `run_`, and applies what has happened since it was stored.
  Objection load(JournalId id, const std::string& reference = {});
  void drop_orders_that_left();
  void store();
  RunFound answer(Objection refusal = {}) const;

  Objection take_obligations(const BookNetting& request);
  Objection find_settlement_bank();
  Objection barred_at_bank(std::span<const Obligation> chosen) const;
  Objection hear(const InstructionWord& word);
  Funds funds_for(const NettingChoice& choice) const;
  Result<NettingOutlook> checked(const NettingChoice& choice);
  /// On vostros. `option` is `all` or `partial`.
  Objection settle(NettingOption option, const Caller& caller);
  Objection book(const std::vector<Obligation>& chosen, const Caller& caller);

  Decider& decider_;
  const Micros now_ = book_.settings().clock();
  const Objection hold_ = netting_hold(book_.records().records());
  const bool is_being_restored_ = hold_ || book_.settings().quarantined();
  NettingRun run_;
  std::string stored_;  // its progress in the database
};

}  // namespace settled
