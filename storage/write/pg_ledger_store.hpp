// Stores the ledger in PostgreSQL, with one statement per table and batch, and one commit. Each commit checks
// that the writer's epoch is still valid. It also records the batch's number, which shows whether a COMMIT
// without an answer happened.
#pragma once
#include "ledger/commit/ledger_store.hpp"
#include "storage/database_url.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace settled {

struct PgLedgerSettings {
  DatabaseUrl database_url;
  std::string owner;  // holds the lease: node name and process id
  int writer = 0;     // of this writer, and of its event stream
  /// If another process holds the lease, wait this long before giving up with Fenced. It may be a killed
  /// process whose session is about to end.
  std::chrono::milliseconds lease_patience{15'000};
  /// Called when the database goes away, when the reason changes, and when it is back.
  std::function<void(bool up, const std::string& why)> on_database = [](bool, const std::string&) {};
  /// `on_proved` is called with each commit and each takeover, on the thread that writes. This writer owned
  /// the ledger at some moment after `since`, which is a time of `steady`.
  std::function<std::int64_t()> steady = [] { return 0; };
  std::function<void(std::int64_t since)> on_proved = [](std::int64_t) {};
  /// True if this process has written to this ledger before. If another process has written since then, our
  /// state in memory is wrong, and the ledger is not taken over again.
  std::function<bool()> wrote_before = [] { return false; };
  /// Called while waiting for the database. False ends the wait with an exception (shutdown).
  std::function<bool()> keep_waiting = [] { return true; };
  /// Called when another process has taken over the ledger. This process must not write any more.
  std::function<void(const std::string& why)> on_fenced = [](const std::string&) {};
};

std::unique_ptr<LedgerStore> make_pg_ledger_store(PgLedgerSettings settings);

}  // namespace settled
