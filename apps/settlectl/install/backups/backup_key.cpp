// settlectl server backup-key make, confirm. Both need neither a server nor a database.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/install/backups/backup_file.hpp"
#include "apps/settlectl/install/backups/commands.hpp"
#include "apps/settlectl/install/local_installation.hpp"
#include "apps/settlectl/terminal.hpp"
#include "security/backups/unconfirmed_key.hpp"
#include "security/hmac.hpp"
#include "security/secret.hpp"
#include "text/catalogue/history.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace settled::ctl {
namespace {
namespace fs = std::filesystem;

struct PublicKeyPlace {
  fs::path file;
  bool is_configured = false;
};

PublicKeyPlace place_of_public_key(const Context& context) {
  const auto local = local_config(context).value_or(LoadedConfig{});
  if (const auto& named = local.config.storage.encrypt_for; !named.empty())
    return {fs::absolute(named), true};
  return {fs::absolute(fs::path(local.file).parent_path() / backup_key_file), false};
}

/// A new file on the disk, which is removed again unless it is kept.
class NewKeyFile {
 public:
  NewKeyFile(fs::path path, const std::string& text, mode_t mode) : path_(std::move(path)) {
    const int fd = ::open(path_.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0) fail(errno);
    errno = ENOSPC;  // a short write sets none
    const bool good = std::cmp_equal(::write(fd, text.data(), text.size()), text.size()) &&
                      ::fchmod(fd, mode) == 0 && ::fsync(fd) == 0;
    const int error = errno;
    ::close(fd);
    if (good) return;
    ::unlink(path_.c_str());
    fail(error);
  }
  ~NewKeyFile() {
    if (!is_kept_) ::unlink(path_.c_str());
  }
  NewKeyFile(const NewKeyFile&) = delete;
  NewKeyFile& operator=(const NewKeyFile&) = delete;

  static fs::path draft_of(const fs::path& file) { return file.string() + '.' + random_hex(4); }
  const fs::path& path() const { return path_; }
  /// Replaces a file of this name.
  void keep_as(const fs::path& file) {
    if (::rename(path_.c_str(), file.c_str()) != 0 || !sync_to_disk(file.parent_path())) fail(errno);
    is_kept_ = true;
  }

 private:
  [[noreturn]] void fail(int error) const {
    throw Stop(exit_cannot_write, say_history("key_not_written", path_.string(), std::strerror(error)));
  }

  const fs::path path_;
  bool is_kept_ = false;
};

/// So that the person who has called sudo can copy the file. A USB drive may know no owners.
void give_to_caller(const fs::path& file) {
  const char* name = std::getenv("SUDO_USER");
  if (const auto caller = name && ::geteuid() == 0 ? unix_user(name) : std::nullopt)
    std::ignore = ::lchown(file.c_str(), caller->uid, caller->gid);
}

int make_backup_key(const Context& context, const std::string& secret_file) {
  const auto note_file = UnconfirmedKey::note_for(place_of_public_key(context).file);
  const auto key = PgpSecretKey::generate();
  const UnconfirmedKey waiting{key.fingerprint(), fs::absolute(secret_file)};
  NewKeyFile secret(waiting.secret_file, key.secret_half(), 0600);
  give_to_caller(secret.path());
  NewKeyFile(NewKeyFile::draft_of(note_file), waiting.note(), 0644).keep_as(note_file);
  secret.keep_as(secret.path());
  if (context.json)
    print_json({json{{"fingerprint", waiting.fingerprint}, {"secret_half", waiting.secret_file.string()}}});
  else
    print(say_history("key_to_confirm", waiting.secret_file.string()));
  return exit_ok;
}

/// The test file is encrypted and opened as a backup is.
bool opens_test_file(const PgpSecretKey& copy, const fs::path& public_half) {
  const auto content = random_hex(32);
  const NewKeyFile test(NewKeyFile::draft_of(public_half), PgpRecipient(public_half).encrypted(content),
                        0600);
  std::string opened;
  copy.decrypt_file(test.path(), [&opened](std::string_view bytes) { opened += bytes; });
  return opened == content;
}

// We never delete a secret half ourselves, because we cannot know that another copy exists.
int confirm_backup_key(const Context& context, const std::string& copy_file) try {
  const auto place = place_of_public_key(context);
  const auto waiting = UnconfirmedKey::waiting_for(place.file);
  if (!waiting) throw Stop(exit_config, say_history("no_key_waits", place.file.string()));
  if (std::error_code unknown; fs::exists(waiting->secret_file, unknown))
    throw Stop(exit_data, say_history("secret_half_still_here", waiting->secret_file.string()));
  const auto copy = PgpSecretKey::in_file(copy_file);
  if (copy.fingerprint() != waiting->fingerprint)
    throw Stop(exit_data,
               say_history("copy_of_other_key", copy_file, copy.fingerprint(), waiting->fingerprint));
  NewKeyFile public_half(NewKeyFile::draft_of(place.file), copy.public_half(), 0644);
  if (!opens_test_file(copy, public_half.path()))
    throw Stop(exit_data, say_history("test_file_differs", copy_file));
  const bool replaces = fs::exists(place.file);
  public_half.keep_as(place.file);
  fs::remove(UnconfirmedKey::note_for(place.file));
  if (context.json) {
    print_json({json{{"fingerprint", waiting->fingerprint},
                     {"public_half", place.file.string()},
                     {"configured", place.is_configured}}});
    return exit_ok;
  }
  print(say_history("key_confirmed", place.file.string()));
  if (replaces) print(say_history("key_replaced"));
  if (!place.is_configured) print(say_history("key_to_name", json(place.file.string()).dump()));
  return exit_ok;
} catch (const SecurityError& wrong) {
  throw Stop(exit_data, wrong.text);
}
}  // namespace

void add_backup_key(CLI::App& app, Line& line) {
  const auto file = std::make_shared<std::string>();
  command(app, "server backup-key", "The key for which backups and the archive are encrypted")
      ->require_subcommand(1);
  auto* make =
      command(app, "server backup-key make", "Make a key that does not expire",
              "  settlectl server backup-key make backup-key.asc\n\n"
              "Move the file off this machine. The key is used only after you have confirmed a copy.\n");
  make->add_option("FILE", *file, "The new file for the secret half")->required();
  run_with(make, line, file, make_backup_key);
  auto* confirm =
      command(app, "server backup-key confirm",
              "Open a test file with a copy of the secret half, and start to use the key",
              "  settlectl server backup-key confirm /media/usb/backup-key.asc\n\n"
              "It writes the public half to storage.encrypt_for, or else to backup.pub beside the "
              "configuration.\n");
  confirm->add_option("COPY", *file, "A copy of the secret half, or - for the standard input")->required();
  run_with(confirm, line, file, confirm_backup_key);
}
}  // namespace settled::ctl
