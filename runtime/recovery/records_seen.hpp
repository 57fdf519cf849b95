// Keeps in the data folder the newest version of each record that this node has seen, without its value.
// After a restore it knows which changes the backup has lost: keys, clients, limits, windows.
#pragma once
#include "domain/records/record.hpp"
#include "domain/recovery/seen_payment.hpp"

#include <cstdint>
#include <filesystem>
#include <mutex>
#include <string>
#include <vector>

namespace settled {

/// Thread-safe.
class RecordsSeen {
 public:
  /// `books` is the installation's id. For another installation, it begins anew. What was lost is remembered
  /// as long as each start is `in_quarantine`.
  RecordsSeen(const std::filesystem::path& data_dir, std::string books, bool in_quarantine);

  /// Call with the records of the ledger: after the start, and after each change.
  void saw(const Records& records);
  /// A sentence for each change that the restore has lost. Keys and clients come first.
  std::vector<std::string> lost() const;
  /// The same as rows for the list of the recovery. The start repeats revocations and removals of clients, so
  /// they are left out.
  std::vector<SeenPayment> lost_for_the_list() const;
  bool has_lost(std::string_view kind) const;
  /// To a settlement bank.
  bool may_have_lost_an_instruction() const;
  /// The ids of the keys that were revoked, and that are valid in these records.
  std::vector<std::string> keys_that_came_back(const Records& records) const;
  /// The clients that were removed, and that these records have as they were before.
  std::vector<std::string> clients_that_came_back(const Records& records) const;
  /// The names of the identities that hold in these records, and that were changed or removed later, or whose
  /// client was removed.
  std::vector<std::string> identities_that_came_back(const Records& records) const;

 private:
  struct Change {
    std::string kind, name;
    std::int64_t version = 0;
    Micros at = 0;
    std::string verb;  // "created", "revoked"
    std::string by;
    std::string client;  // of a key; of a freeze, the account or customer that it freezes

    bool operator==(const Change&) const = default;
    bool is_in(const Records& records) const;
    bool removes_a_client() const;
    std::string sentence() const;
  };
  static std::vector<Change> newest_of(const Records& records);
  void write() const;

  const std::filesystem::path file_;
  const std::string books_;
  // The ledger writer notes a change before it answers, and health reads it.
  mutable std::mutex mutex_;
  // The first records of each start are compared: a start may lift a quarantine that has never seen any.
  bool compares_ = true;
  std::vector<Change> seen_, lost_;
};

}  // namespace settled
