// A ledger in memory for the case `core`. It only checks what protects the money: unique keys, versions
// without gaps, and no balance below the floor. So the case measures the actors and the decisions of the
// ledger book.
#pragma once
#include "ledger/commit/ledger_store.hpp"

#include <boost/unordered/unordered_flat_map.hpp>
#include <boost/unordered/unordered_flat_set.hpp>

#include <memory>
#include <string>

namespace settled::bench {

struct CoreBooks {
  struct Entered {
    std::int64_t sum = 0, last_version = 0;  // of the account's entries
  };
  boost::unordered_flat_map<AccountId, Account, std::hash<AccountId>> accounts;
  boost::unordered_flat_map<AccountId, Entered, std::hash<AccountId>> entered;
  boost::unordered_flat_set<std::size_t> keys;  // hashes of client and key
  std::int64_t batch = 0, completed = 0;

  void write(const LedgerBatch& batch);
  /// An error in the ledger; empty: there is none. REQUIRES: no order is in flight, and `accepted` orders
  /// were accepted.
  std::string check(std::uint64_t accepted) const;
};

std::unique_ptr<LedgerStore> make_core_store(std::shared_ptr<CoreBooks> books);

}  // namespace settled::bench
