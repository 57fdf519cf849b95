// BULK TRIAL: asks the ledger whether its rules would refuse a row of a stored file now.
//
// Spawned by   actors/bulk/bulk_supervisor, for one approval of a file that is paid whole or not at all.
// Remembers    what the rows before have added to the ledger's counters. Nothing is recorded.
// Ends         with its answer, which is an error if the store or the ledger writer has failed.
#pragma once
#include "messages/actors.hpp"
#include "messages/bulk.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <optional>

namespace settled {

/// Supervisor to trial. Answered with BulkTried.
struct TryBulk {
  BulkJob job;
  std::string shown_to = {};  // as in TryOrders
};
struct BulkTried {
  std::optional<Refusal> refusal;  // about the first row that would be refused
};
using BulkTrialActor = caf::typed_actor<caf::replies_to<TryBulk>::with<BulkTried>>;

struct BulkTrialSettings {
  BulkStoreActor store;
  LedgerActor ledger;
};

struct BulkTrialState {
  BulkTrialSettings settings;
  BulkJob job;
  std::string shown_to;
  std::shared_ptr<RiskBook> tried;
  caf::typed_response_promise<BulkTried> asked;
  static inline const char* name = "bulk_trial";
};
BulkTrialActor::behavior_type bulk_trial(BulkTrialActor::stateful_pointer<BulkTrialState> self,
                                         BulkTrialSettings settings);

}  // namespace settled
