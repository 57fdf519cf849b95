#include "apps/settlectl/install/backups/backup_file.hpp"

#include "apps/settlectl/client/context.hpp"
#include "security/secret.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/history.hpp"
#include "text/catalogue/install.hpp"

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <fstream>
#include <unistd.h>

namespace settled::ctl {
namespace {
namespace fs = std::filesystem;

fs::path checksum_file_of(const fs::path& file) { return file.string() + ".sha256"; }

/// Removed, unless it gets its final name.
class PartFile {
 public:
  explicit PartFile(const fs::path& whole)
      : whole_(whole), path_(whole.string() + ".part" + std::to_string(::getpid())) {}
  ~PartFile() { ::unlink(path_.c_str()); }
  PartFile(const PartFile&) = delete;
  PartFile& operator=(const PartFile&) = delete;

  const std::string& path() const { return path_; }
  /// File and name are on the disk when this returns.
  void finish() const {
    // Some file systems, such as NFS, cannot rename without replacing. They can link.
    const bool good =
        sync_to_disk(path_) &&
        (::renameat2(AT_FDCWD, path_.c_str(), AT_FDCWD, whole_.c_str(), RENAME_NOREPLACE) == 0 ||
         (errno != EEXIST && ::link(path_.c_str(), whole_.c_str()) == 0)) &&
        sync_to_disk(whole_.parent_path());
    if (!good) fail(std::strerror(errno));
  }
  [[noreturn]] void fail(const std::string& why) const {
    std::error_code unknown;
    ::unlink(path_.c_str());
    const auto room = fs::space(whole_.parent_path(), unknown).available / 1'000'000;
    throw Stop(exit_cannot_write, say_install("backup_failed", why, whole_.parent_path().string(), room));
  }

 private:
  const fs::path whole_;
  const std::string path_;
};

void expect_exit_0(const ChildRun& run, const PartFile& of) {
  if (run.code != 0) of.fail(run.said);
}

/// We cannot decrypt the result, so the checker gets the bytes on their way.
void write_encrypted(const PartFile& part, const PgpRecipient& recipient, const FileProgram& producer,
                     const FileProgram& checker) try {
  PipedProgram source(PipedProgram::Role::writes, producer);
  std::optional<PipedProgram> check;
  if (checker) check.emplace(PipedProgram::Role::reads, checker);
  recipient.encrypt_file(
      [&](std::span<char> buffer) {
        const auto size = source.read(buffer);
        if (check) check->write({buffer.data(), size});
        return size;
      },
      part.path());
  expect_exit_0(source.finish(), part);
  if (check) expect_exit_0(check->finish(), part);
} catch (const SecurityError& failed) {
  part.fail(failed.what());
}
}  // namespace

std::string checksum_of(const fs::path& file) {
  const auto sum = run_to_end({.command = {"/usr/bin/sha256sum", "--zero", file}});
  if (sum.code != 0) throw Stop(exit_data, sum.said);
  return sum.said.substr(0, sum.said.find(' '));
}

bool sync_to_disk(const fs::path& path) {
  const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  const bool good = fd >= 0 && (::fsync(fd) == 0 || errno == EINVAL);
  if (fd >= 0) ::close(fd);
  return good;
}

void expect_new_backup_file(const fs::path& file) {
  for (const auto& one : {file, checksum_file_of(file)})
    if (fs::exists(one)) throw Stop(exit_cannot_write, say_install("backup_exists", one.string()));
  if (::access(file.parent_path().c_str(), W_OK | X_OK) != 0)
    throw Stop(exit_cannot_write,
               say_install("backup_folder", file.parent_path().string(), std::strerror(errno)));
}

std::string write_backup_file(const fs::path& file, const std::optional<PgpRecipient>& recipient,
                              const FileProgram& producer, const FileProgram& checker) {
  const PartFile content(file), sum(checksum_file_of(file));
  if (recipient) {
    write_encrypted(content, *recipient, producer, checker);
  } else {
    expect_exit_0(producer(content.path()), content);
    if (checker) expect_exit_0(checker(content.path()), content);
  }
  auto checksum = checksum_of(content.path());
  if (std::ofstream out(sum.path()); !(out << checksum << "  " << file.filename().string() << std::endl))
    content.fail(std::strerror(errno));
  content.finish();
  sum.finish();
  return checksum;
}

BackupReader::BackupReader(const fs::path& file, std::optional<PgpSecretKey> key)
    : file_(fs::absolute(file)) {
  if (!fs::is_regular_file(file_) || ::access(file_.c_str(), R_OK) != 0)
    throw Stop(exit_data, say_ctl("ctl_unreadable", file.string()));
  if (std::string noted; std::ifstream(checksum_file_of(file_)) >> noted && noted != checksum_of(file_))
    throw Stop(exit_data, say_install("backup_damaged", file.string(), say_install("other_checksum")));
  if (!begins_pgp_message(std::ifstream(file_).get())) return;
  if (!key) throw Stop(exit_data, say_history("backup_needs_secret_key", file.string()));
  key_ = std::move(key);
}

ChildRun BackupReader::read_with(const FileProgram& program) const try {
  if (!key_) return program(file_);
  PipedProgram reader(PipedProgram::Role::reads, program);
  key_->decrypt_file(file_, [&reader](std::string_view bytes) { reader.write(bytes); });
  return reader.finish();
} catch (const SecurityError& wrong) {
  throw Stop(exit_data, wrong.text);
}

}  // namespace settled::ctl
