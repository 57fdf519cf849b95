// LEDGER WRITER: the only actor that changes the ledger.
//
// Spawned by   runtime/, detached because it blocks on the database. There is one per process. After a
//              failure the supervisor starts the next one.
// Remembers    nothing that the store does not have. A new writer takes a new epoch and loads the ledger.
// Batches      Requests that arrive during a commit form the next batch. There is no timer: an idle writer
//              commits at once. It decides a large batch while the last one is being written
//              (ledger/commit/group_commit.hpp).
// Answers      only what is durable. If the database is away, the writer waits for it; so do the clients.
// Refusals     If the database refuses a batch, the writer loads the ledger again and halves the batch, until
//              the bad request is alone. Only that client gets an error.
// On failure   answers all requests with an error, and ends. The supervisor decides what follows.
#pragma once
#include "ledger/commit/request_batch.hpp"
#include "ledger/ledger_book_settings.hpp"
#include "messages/actors.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <chrono>
#include <functional>
#include <memory>

namespace settled {

struct LedgerWriterSettings {
  /// Each writer calls it once.
  std::function<std::unique_ptr<LedgerStore>()> make_store;
  LedgerBookSettings book;
  /// Called on the writer's thread with the ledger that it has taken over, before the first decision. It
  /// throws if this process must not write to that ledger. Then the writer ends.
  std::function<void(const LedgerSnapshot&)> on_take_over = [](const LedgerSnapshot&) {};
  /// How often an idle writer checks that it still owns the ledger, and that the ledger still ends with its
  /// last batch: another process may have taken over, or an older copy of the database was restored. Zero:
  /// only with a commit.
  std::chrono::milliseconds prove_every{0};
  /// Writes a large batch on another thread, while this one decides the next batch.
  bool beside_commit = false;
  /// At most this many orders and steps in one commit. The others wait for the next one.
  std::size_t batch_max = 4096;
  /// What one group commit was like.
  struct Commit {
    std::int64_t last_seq = 0;      // number of its last event
    Digest last_hash{};             // hash of that event
    bool only_settlements = false;  // each of its events is of a settlement
    std::size_t settlements = 0;    // opened or moved
    double seconds = 0;             // from the first decision until it was durable
    double oldest_waited = 0;       // seconds that its oldest request had waited before
    std::size_t waiting = 0;        // requests that wait for the next one
    const LedgerBatch* rows = nullptr;
  };
  /// Called on the writer's thread when it has taken the ledger over, and after each commit that changes
  /// records, before the person who changed them gets an answer.
  std::function<void(const Records&)> on_records = [](const Records&) {};
  /// Called for each kind of break with the number of open ones, whenever one may have changed.
  std::function<void(std::string_view, std::size_t)> on_breaks = [](std::string_view, std::size_t) {};
  /// The same for each currency, with the number of slices that have not ended.
  std::function<void(Currency, std::int64_t)> on_slices = [](Currency, std::int64_t) {};
  /// Called for each request that cannot be recorded, with the reason.
  std::function<void(const std::string&)> on_refused = [](const std::string&) {};
  /// Called on the writer's thread after each commit, before its requests are answered.
  std::function<void(const Commit&)> on_commit = [](const Commit&) {};
};

struct LedgerWriterState;
using LedgerWriterActor = LedgerActor::extend<caf::reacts_to<WriteBatch>, caf::reacts_to<ProveBooks>>;
LedgerWriterActor::behavior_type ledger_writer(LedgerWriterActor::stateful_pointer<LedgerWriterState> self,
                                               LedgerWriterSettings settings);

/// Complete here so that CAF can spawn the actor. Only ledger_writer.cpp uses it.
class GroupCommit;
class LedgerBook;
struct LedgerWriterState {
  LedgerWriterSettings settings;
  std::unique_ptr<LedgerStore> store;
  std::shared_ptr<LedgerBook> book;      // null before the ledger is loaded
  QueuedRequests pending;                // not decided yet, the oldest first
  bool scheduled = false;                // a message to write them is on its way
  bool idle = false;                     // no commit since the last check of prove_every
  std::shared_ptr<GroupCommit> commits;  // decided and not answered yet; there whenever `book` is
  static inline const char* name = "ledger_writer";
};

}  // namespace settled
