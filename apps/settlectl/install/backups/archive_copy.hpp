// The archive's folder in a backup: a tar file beside the dump. All functions throw Stop.
#pragma once
#include "apps/settlectl/install/backups/backup_file.hpp"
#include "apps/settlectl/install/backups/ledger_database.hpp"

namespace settled::ctl {

std::filesystem::path archive_copy_of(const std::filesystem::path& backup);

/// Returns false if the backup needs no copy, or if this machine does not know the folder. If a file is
/// missing or changed, it copies the others and throws, so that the timer keeps the older backups.
bool copy_archive(const Context& context, const LedgerDatabase& database, const std::filesystem::path& backup,
                  const std::optional<PgpRecipient>& recipient);

/// Brings back each file that the ledger names and that is missing or changed, and returns their number.
/// Throws if one is still lacking afterwards.
std::size_t restore_archive(const Context& context, const LedgerDatabase& database,
                            const std::filesystem::path& backup, const std::optional<PgpSecretKey>& key);

}  // namespace settled::ctl
