#include "apps/settlectl/install/backups/archive_copy.hpp"

#include "apps/settlectl/install/local_installation.hpp"
#include "apps/settlectl/terminal.hpp"
#include "storage/history/pg_archive_files.hpp"
#include "text/catalogue/history.hpp"
#include "text/catalogue/install.hpp"

#include <cerrno>
#include <cstring>
#include <unistd.h>

namespace settled::ctl {
namespace {
namespace fs = std::filesystem;
using ListedFiles = std::vector<ListedFile>;

constexpr const char* tar_program = "/usr/bin/tar";

ArchiveConfig archive_of(const Context& context) {
  return local_config(context).value_or(LoadedConfig{}).config.archive;
}

bool has_intact(const fs::path& folder, const ListedFile& file) {
  const auto path = folder / file.name;
  return ::access(path.c_str(), R_OK) == 0 && checksum_of(path) == file.sha256;
}

ListedFiles lacking_in(const fs::path& folder, ListedFiles files) {
  std::erase_if(files, [&folder](const ListedFile& file) { return has_intact(folder, file); });
  return files;
}

Text text_of_lack(const fs::path& folder, const ListedFiles& lacking) {
  return say_history("archive_lacks_files", folder.string(), lacking.size(), lacking.front().name);
}

ChildRun pack_folder(const fs::path& folder, const std::string& to) {
  auto run =
      run_to_end({.command = {tar_program, "--create", "--force-local", "--file=" + to, "--exclude=*.part",
                              "--exclude=lost+found", "--directory=" + folder.string(), "."}});
  // This code means that the folder has changed meanwhile. Its files are only added, replaced or purged
  // whole.
  if (run.code == 1) run.code = 0;
  return run;
}

/// Files are unpacked here first, so that the archive gets only whole ones.
class UnpackingFolder {
 public:
  explicit UnpackingFolder(const fs::path& archive) : path_(archive / "restore.part") {
    std::error_code failed;
    fs::remove_all(path_, failed);
    if (!fs::create_directory(path_, failed))
      throw Stop(exit_cannot_write, say_install("backup_folder", archive.string(), failed.message()));
  }
  ~UnpackingFolder() {
    std::error_code ignored;
    fs::remove_all(path_, ignored);
  }
  UnpackingFolder(const UnpackingFolder&) = delete;
  UnpackingFolder& operator=(const UnpackingFolder&) = delete;

  const fs::path& path() const { return path_; }

 private:
  const fs::path path_;
};

/// Returns the files that the copy does not have intact.
ListedFiles unpack_into(const fs::path& folder, const BackupReader& copy, const ListedFiles& wanted) {
  const UnpackingFolder unpacked(folder);
  const auto run = copy.read_with([&](const std::string& from) {
    std::vector<std::string> command{tar_program,      "--extract",
                                     "--force-local",  "--read-full-records",
                                     "--file=" + from, "--directory=" + unpacked.path().string()};
    for (const ListedFile& file : wanted) command.push_back("./" + file.name);
    return run_to_end({.command = std::move(command)});
  });
  if (run.code != 0) print_err(verbatim(run.said));
  ListedFiles lacking;
  for (const ListedFile& file : wanted) {
    const auto path = unpacked.path() / file.name;
    if (!has_intact(unpacked.path(), file))
      lacking.push_back(file);
    else if (!sync_to_disk(path) || ::rename(path.c_str(), (folder / file.name).c_str()) != 0 ||
             !sync_to_disk(folder))
      throw Stop(exit_cannot_write, say_install("backup_folder", folder.string(), std::strerror(errno)));
  }
  return lacking;
}
}  // namespace

fs::path archive_copy_of(const fs::path& backup) { return backup.string() + ".archive"; }

bool copy_archive(const Context& context, const LedgerDatabase& database, const fs::path& backup,
                  const std::optional<PgpRecipient>& recipient) {
  const auto archive = archive_of(context);
  const auto expected = files_of_archive_folder(database.url());
  if (!archive.s3_url.empty() || expected.empty()) return false;
  if (archive.folder.empty()) {
    print_err(say_history("archive_not_known"));
    return false;
  }
  const auto folder = fs::absolute(archive.folder);
  const auto lacking = lacking_in(folder, expected);
  try {
    write_backup_file(
        archive_copy_of(backup), recipient,
        [&folder](const std::string& to) { return pack_folder(folder, to); }, nullptr);
  } catch (const Stop& failed) {
    if (lacking.empty()) throw Stop(exit_cannot_write, say_history("archive_not_copied", failed.what()));
  }
  if (!lacking.empty())
    throw Stop(exit_cannot_write, say_history("archive_not_copied", text_of_lack(folder, lacking)));
  return true;
}

std::size_t restore_archive(const Context& context, const LedgerDatabase& database, const fs::path& backup,
                            const std::optional<PgpSecretKey>& key) {
  const auto archive = archive_of(context);
  const auto expected = files_of_archive_folder(database.url());
  if (!archive.s3_url.empty() || expected.empty()) return 0;
  if (!fs::is_directory(archive.folder))
    throw Stop(exit_config, say_history("archive_needs_folder", backup.string()));
  const auto folder = fs::absolute(archive.folder);
  const auto wanted = lacking_in(folder, expected);
  if (wanted.empty()) return 0;
  const auto copy = archive_copy_of(backup);
  const auto lacking = fs::exists(copy) ? unpack_into(folder, BackupReader(copy, key), wanted) : wanted;
  if (!lacking.empty()) throw Stop(exit_data, text_of_lack(folder, lacking));
  // The disk may be a new one. Without the mark, settled would take it for a disk that is not mounted.
  fs::create_directory(folder / mark_of_archive_folder);
  return wanted.size();
}

}  // namespace settled::ctl
