// BULK READER: stores one file of payments with its job, finds everything that is wrong with it, and stores
// its rows.
//
// Spawned by   actors/bulk/bulk_supervisor, one for each file, and again for a stored file whose check has
// not ended. Detached,
//              because it reads from the disk for seconds.
// Remembers    a portion of the rows. The file is read in pieces. A check that begins again reads from the
// first
//              row, because the verdict on a row depends on all rows before it.
// Asks         the ledger writer what its rules would say of the good rows.
// Also reads   the rows of an earlier job that have provably paid nothing, to send them again. They are
//              checked as those of any file.
// On failure   it ends with the error. If a request waits for it, what it has stored is deleted. Otherwise
// the supervisor
//              starts another reader, `checks_max` in all.
#pragma once
#include "actors/bulk/holder_inquiry.hpp"
#include "domain/clock.hpp"
#include "formats/file_kind.hpp"
#include "formats/orders/payroll.hpp"
#include "messages/actors.hpp"
#include "messages/bulk.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace settled {

/// Supervisor to reader: check the stored file of this job. Answer: BulkFound, when the check has begun.
struct CheckAgain {};

/// It takes one message.
using BulkReaderActor = caf::typed_actor<caf::replies_to<UploadBulk>::with<BulkFound>,
                                         caf::replies_to<RerunBulk>::with<BulkFound>,
                                         caf::replies_to<CheckAgain>::with<BulkFound>>;

struct BulkReaderSettings {
  BulkStoreActor store;
  LedgerActor ledger;
  Clock clock;
  Ids ids;
  /// What the rows of a file in this currency are compared with, as it is now.
  std::function<BulkFacts(Currency, const std::string& owner)> facts;
  std::function<Digest(const FileBytes&)> digest;
  /// Blocks while it is read.
  std::function<FileBytes(const BulkJob&)> stored_file;
  StoredForm stored_form = as_it_is;
  HolderSources holders = [](const std::string&) { return nullptr; };
  int portion = 2'000;  // rows
  std::int64_t rows_max = file_rows_max;
  /// So a file that ends the process cannot do so for ever.
  std::int64_t checks_max = 10;
};

struct BulkReaderState {
  BulkReaderSettings settings;
  caf::typed_response_promise<BulkFound> asked;
  BulkJob job;
  std::int64_t rows_read = 0;
  std::unique_ptr<PayrollFile> file;  // null: it reads the failed rows of job.rerun_of
  std::int64_t last_failed = 0;       // the last of these that was read
  std::optional<BulkCheck> check;
  std::optional<HolderInquiry> holders;
  std::shared_ptr<RiskBook> tried;  // see TryOrders
  static inline const char* name = "bulk_reader";
};
BulkReaderActor::behavior_type bulk_reader(BulkReaderActor::stateful_pointer<BulkReaderState> self,
                                           BulkReaderSettings settings, BulkId job);

}  // namespace settled
