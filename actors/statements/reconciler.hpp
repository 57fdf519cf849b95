// RECONCILER: imports the statements of banks, compares our accounts with them, and tells the ledger what
// follows.
//
// Spawned by   runtime/, detached, because it blocks on the database, on banks and on the ledger. There is
// one
//              per process, so one thing happens to the statements at a time.
// Remembers    nothing. Each request opens its own session.
// Writes       a file in one transaction, and the matches of an account in another one. Only then it asks the
//              ledger. What a crash cuts off is found again by the next comparison, and each start makes one.
// Waits for    the ledger at most `ledger_max`.
// On failure   of the database or the ledger it answers the request with an error, and goes on.
#pragma once
#include "connectors/statement_source.hpp"
#include "domain/clock.hpp"
#include "domain/reconciliation/statement_store.hpp"
#include "messages/actors.hpp"
#include "messages/statements.hpp"
#include "messages/transport/local.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <functional>

namespace settled {

struct NamedSource {
  std::string connector = {};
  std::shared_ptr<StatementSource> source = nullptr;  // null: there is none
};

struct ReconcilerSettings {
  std::function<std::unique_ptr<StatementStore>()> open_store;
  std::shared_ptr<ObjectStore> objects = {};  // null: files are kept in the database
  std::function<NamedSource(const std::string& bank)> source_for;
  std::function<Records()> records;
  std::function<Digest(const FileBytes&)> digest;
  StoredForm stored_form = as_it_is;
  Clock clock;
  Ids ids;
  LedgerActor ledger;
  IntakeActor intake;
  std::chrono::seconds ledger_max{30};
  /// Of one account. The ledger keeps each open break in memory; more differences wait for a free place.
  std::size_t open_breaks_max = 2'000;
  /// In production, nothing that one client does makes a break go away.
  bool two_people_end_breaks = false;
  /// False: the process ends, and a long request gives up.
  std::function<bool()> keep_going = [] { return true; };
  /// After each comparison of an account. Null: it has no statement any more.
  std::function<void(const Account&, const ReconciliationReport*, std::size_t new_breaks)> on_compared =
      [](const Account&, const ReconciliationReport*, std::size_t) {};
  std::function<void(const std::string&)> on_trouble = [](const std::string&) {};
};

ReconcilerActor::behavior_type reconciler(ReconcilerActor::pointer self, const ReconcilerSettings& settings);

}  // namespace settled
