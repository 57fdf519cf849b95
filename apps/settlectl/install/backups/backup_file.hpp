// A file of a backup, plain or encrypted, with its checksum in FILE.sha256. All functions throw Stop.
#pragma once
#include "apps/settlectl/install/backups/piped_program.hpp"
#include "security/backups/pgp_secret_key.hpp"
#include "security/pgp_recipient.hpp"

#include <filesystem>
#include <optional>

namespace settled::ctl {

std::string checksum_of(const std::filesystem::path& file);
/// Returns true if the file or folder is on the disk now.
bool sync_to_disk(const std::filesystem::path& path);

/// Throws if the file or its checksum exists already, or if its folder cannot be written.
void expect_new_backup_file(const std::filesystem::path& file);
/// Writes what `producer` gives, whole or not at all, and returns the file's checksum. `checker` must be able
/// to read it; it may be null. With a recipient, no plain byte reaches the disk.
std::string write_backup_file(const std::filesystem::path& file, const std::optional<PgpRecipient>& recipient,
                              const FileProgram& producer, const FileProgram& checker);

class BackupReader {
 public:
  /// Throws if the file differs from its checksum, or is encrypted and there is no key.
  BackupReader(const std::filesystem::path& file, std::optional<PgpSecretKey> key);

  /// Runs the program on the plain content, which is never written to a disk.
  ChildRun read_with(const FileProgram& program) const;

 private:
  std::string file_;
  std::optional<PgpSecretKey> key_;  // none: the file is plain
};

}  // namespace settled::ctl
