// BULK READER: reads one file of payments, finds everything that is wrong with it, and stores it row by row.
//
// Spawned by   actors/bulk_desk, one for each file. Detached, because it reads from the disk for seconds.
// Remembers    a portion of the rows. The file is read in pieces.
// Asks         the ledger writer what its rules would say of the good rows.
// Also reads   the rows of an earlier job that have provably paid nothing, to send them again. They are
//              checked as those of any file.
// On failure   it answers with an error. What it has stored is not seen, and is deleted.
#pragma once
#include "domain/clock.hpp"
#include "formats/payroll.hpp"
#include "messages/actors.hpp"
#include "messages/bulk.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace settled {

/// It takes one message.
using BulkReaderActor = caf::typed_actor<caf::replies_to<UploadBulk>::with<BulkFound>,
                                         caf::replies_to<RerunBulk>::with<BulkFound>>;

struct BulkReaderSettings {
  BulkStoreActor store;
  LedgerActor ledger;
  Clock clock;
  Ids ids;
  /// What the rows of a file in this currency are compared with, as it is now.
  std::function<BulkFacts(Currency)> facts;
  std::function<Digest(const FileBytes&)> digest;
  int portion = 2'000;  // rows
  /// The check remembers about 100 bytes of each row.
  std::int64_t rows_max = 250'000;
};

struct BulkReaderState {
  BulkReaderSettings settings;
  caf::typed_response_promise<BulkFound> asked;
  Caller caller;
  BulkJob job;
  std::string country;
  std::int64_t rows_read = 0;
  std::unique_ptr<PayrollFile> file;  // null: it reads the failed rows of job.rerun_of
  std::int64_t last_failed = 0;       // the last of these that was read
  std::optional<BulkCheck> check;
  std::shared_ptr<RiskBook> tried;  // see TryOrders
  static inline const char* name = "bulk_reader";
};
BulkReaderActor::behavior_type bulk_reader(BulkReaderActor::stateful_pointer<BulkReaderState> self,
                                           BulkReaderSettings settings);

}  // namespace settled
