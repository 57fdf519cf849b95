// FILE SENDER: writes, delivers and fetches the files of one connector
// (connectors/bank_files/file_sender.hpp).
//
// Spawned by   the connector manager, detached, because it blocks on the bank, the database and the HSM.
// Remembers    nothing that the store does not have.
// Waits for    the ledger and the reconciler, before it moves a bank's file out of the inbox.
// On failure   the supervisor starts the next one, which goes on from the recorded state of each file.
#pragma once
#include "connectors/bank_files/file_sender.hpp"
#include "messages/actors.hpp"
#include "messages/statements.hpp"
#include "messages/transport/local.hpp"

#include <caf/actor.hpp>

namespace settled {

struct FileSenderSettings {
  /// Null: the connector cannot be used now.
  std::function<std::shared_ptr<const FileChannel>()> channel;
  std::function<std::unique_ptr<BankFileStore>()> open_store;
  FileSenderLinks links;  // without those to the three actors
  LedgerActor ledger;
  IntakeActor intake;
  ReconcilerActor reconciler;
};

/// Returns `settings.links`, completed with those to the three actors.
FileSenderLinks links_of_file_sender(caf::actor_system& system, const FileSenderSettings& settings);

caf::actor spawn_file_sender(caf::actor_system& system, const FileSenderSettings& settings);
}  // namespace settled
