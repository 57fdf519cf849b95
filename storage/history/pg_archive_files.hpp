// The files of the archive with their rows in archive_files: writing, reading again, and the end of their
// retention.
#pragma once
#include "domain/archive_store.hpp"
#include "security/evidence/evidence_writer.hpp"
#include "security/pgp_recipient.hpp"
#include "storage/pg/pg_connect.hpp"

#include <optional>

namespace settled {

struct ArchiveRules {
  std::shared_ptr<ArchiveStore> store;  // null: nothing is archived
  /// Each from the end of a month.
  std::chrono::days after{}, anonymous_after{}, retain{};
  /// False ends the work with an exception.
  std::function<bool()> keep_going = [] { return true; };
  std::string encrypt_for = {};  // the file of the key for the details; empty: they are plain
};

/// It has a session of its own, so that a file is recorded while rows are being read. Throws
/// std::runtime_error.
class ArchiveFiles {
 public:
  ArchiveFiles(const DatabaseUrl& url, ArchiveRules rules, Micros now);

  /// Stores the bytes, and has read them back when it returns. The file belongs to no archive yet.
  ListedFile put(const std::string& archive, Micros month_ends, const std::string& content, int part,
                 const std::string& plain);
  /// Reads those that were read longest ago, a thirtieth of the archive or more. Throws if one is changed or
  /// missing.
  int read_some_again();
  /// Removes those whose time is over, and what an interrupted export has left. Returns their names.
  std::vector<std::string> purge();

 private:
  void read_again(const std::string& name);

  const std::unique_ptr<PgConnection> db_;
  const ArchiveRules rules_;
  const Micros now_;
  std::optional<PgpRecipient> recipient_;
};
}  // namespace settled
