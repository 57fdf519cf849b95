// Compares the seals in the database with a node's anchor.
#pragma once
#include "domain/archive_store.hpp"
#include "security/evidence/seal_key.hpp"
#include "storage/database_url.hpp"
#include "storage/history/seal_anchor.hpp"
#include "text/text.hpp"

#include <functional>
#include <mutex>

namespace pqxx {
class transaction_base;
}

namespace settled {

/// A seal that was replaced, that has a foreign key, or that is falsely said to be archived. Empty: there is
/// none. REQUIRES: the anchor was read before the transaction's snapshot was taken.
Text fault_of_seals(pqxx::transaction_base& tx, const SealAnchor& anchor);

/// For the row of the archive that ends with this seal.
std::string signature_of_archive(pqxx::transaction_base& tx, const SealKey& key, int seal);

/// Lets each node give up its anchor for the seals of this moment. Keeps the seal of `former`.
void reseal(const DatabaseUrl& url, const SealKey& key, const SealAnchor& former, const std::string& reason);

/// The anchor of this process. Thread-safe. Its functions throw what libpqxx throws.
class SealGuard {
 public:
  /// `keep` stores each new anchor on this node. `shared` has a copy for nodes with a new disk; it may be
  /// null.
  SealGuard(SealAnchor kept, const SealKey& key, std::function<void(const SealAnchor&)> keep,
            std::shared_ptr<ArchiveStore> shared);

  /// Moves the anchor to the newest seal, if the older ones are as it has seen them. False: they are not, or
  /// the shared copy is not read yet.
  bool follow(pqxx::transaction_base& tx);
  /// No period is signed twice, and none after one that was replaced.
  bool may_sign(pqxx::transaction_base& tx, int period) { return follow(tx) && period > anchor().number(); }
  /// Follows, and brings the stored anchors up to date. Throws std::runtime_error if it cannot.
  void look(pqxx::transaction_base& tx);

  /// As of the last comparison.
  Text fault() const;
  SealAnchor anchor() const;

 private:
  void store(SealAnchor next);
  void read_shared_copy();

  const std::function<void(const SealAnchor&)> keep_;
  const std::shared_ptr<ArchiveStore> shared_;
  std::mutex following_, looking_;
  SealAnchor kept_;           // with following_
  std::string keep_failure_;  // the same
  std::string shared_seal_;   // with looking_
  std::atomic<bool> knows_shared_;
  mutable std::mutex mutex_;  // never held while the database is asked
  SealAnchor anchor_;
  Text fault_;
};

}  // namespace settled
