// An approved file of payments in the simulation: its store in memory, and what must be true of its rows.
#pragma once
#include "messages/bulk.hpp"
#include "tests/ledger/memory_ledger_store.hpp"
#include "tests/sim/virtual_actors.hpp"

#include <functional>
#include <map>
#include <set>

namespace settled::tests {

class SimPayroll {
 public:
  /// Opens the accounts and draws the rows. `fails` is true if a request to the store, or its answer, is
  /// lost.
  SimPayroll(VirtualActors& world, const LedgerActor& ledger, std::shared_ptr<const MemoryBooks> books,
             std::function<bool()> fails);

  /// A store for one process. It follows the rules of storage/bulk/pg_bulk.cpp.
  BulkStoreActor spawn_store();
  const BulkJob& job() const { return job_; }
  bool ended() const { return job_.state == BulkState::DONE || job_.state == BulkState::STOPPED; }
  /// Empty if all is well.
  std::string wrong_at_the_end() const;

 private:
  template <class Question>
  auto handler();
  BulkPage answer(const ReadRunningBulks& q);
  BulkRows answer(const ReadUnsentRows& q) const;
  BulkPortionBegun answer(const BeginBulkPortion& q);
  BulkFound answer(const KeepBulkPortion& q);
  BulkFound answer(const ChangeBulk& q);
  BulkFound answer(const ReadBulk&) const { return {.found = view()}; }
  OpenBulkPayments answer(const ReadOpenBulkPayments&) const;
  BulkView view() const;
  std::vector<SettlementPtr> payments_of(const BulkRow& row) const;
  void note_rows_for_rerun();

  VirtualActors& world_;
  std::shared_ptr<const MemoryBooks> books_;
  std::function<bool()> fails_;
  BulkJob job_;
  std::vector<BulkRow> rows_;  // numbered from 1
  std::map<std::int64_t, BeginBulkPortion> portions_;
  std::int64_t last_portion_ = 0;
  std::set<std::int64_t> free_for_rerun_;  // at any moment
};

}  // namespace settled::tests
