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
  std::string secret = {};       // so that no row of the database passes one file off as another
};

/// An empty mount point looks like an archive without files. So the folder gets this entry when it is first
/// seen.
inline constexpr const char* mark_of_archive_folder = ".settled";

/// Returns the files that the ledger expects in the archive's folder. It works with every schema, and on a
/// standby.
std::vector<ListedFile> files_of_archive_folder(const std::string& database_url);

/// It has a session of its own, so that a file is recorded while rows are being read. Throws
/// std::runtime_error.
class ArchiveFiles {
 public:
  ArchiveFiles(const DatabaseUrl& url, ArchiveRules rules, Micros now);

  struct Export {
    std::string name;  // a restored backup exports a month again, and must not overwrite the first export
    Micros month_ends = 0;
    Micros made_at = 0;  // of its first try whose files are still there, so that they get the same bytes
  };
  Export begin_export(const std::string& month, Micros month_ends);
  /// Stores the bytes, unless a failed export has, and has read them back when it returns. The file belongs
  /// to no archive yet.
  ListedFile put(const Export& of, const std::string& content, int part, const std::string& plain);
  /// Reads those that were read longest ago, a thirtieth of the archive or more. Throws if one is changed or
  /// missing.
  int read_some_again();
  /// Removes those whose time is over, and what an interrupted export has left. Returns their names.
  std::vector<std::string> purge();
  /// Counts the files that no row names. Throws if the time of one is over: it may be the only copy of what a
  /// restore has lost, so people delete it.
  std::size_t count_strays();

 private:
  std::optional<ListedFile> left_by_failed_export(const std::string& source);
  void read_again(const std::string& name);

  const std::unique_ptr<PgConnection> db_;
  const ArchiveRules rules_;
  const Micros now_;
  std::optional<PgpRecipient> recipient_;
};
}  // namespace settled
