#include "apps/init/new_files.hpp"

#include "runtime/system.hpp"

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <sys/stat.h>
#include <sysexits.h>
#include <unistd.h>

namespace settled {
namespace {
namespace fs = std::filesystem;

[[noreturn]] void cannot_make(const fs::path& path, int error) {
  const char* remedy = error == EEXIST   ? "Move it away, or choose another place."
                       : error == EACCES ? "Run this with sudo, or choose another place."
                                         : "Choose another place.";
  throw StartFailure(EX_CANTCREAT,
                     "cannot make " + path.string() + ": " + std::strerror(error) + ". " + remedy);
}

/// Gives the open file its text, owner and mode, whatever the umask, and closes it.
void complete(int fd, const fs::path& path, const std::string& text, mode_t mode,
              const NewFiles::Owner& owner) {
  errno = ENOSPC;  // a short write sets none
  const bool good =
      (text.empty() || ::write(fd, text.data(), text.size()) == static_cast<ssize_t>(text.size())) &&
      (!owner || ::fchown(fd, owner->uid, owner->gid) == 0) && ::fchmod(fd, mode) == 0 && ::fsync(fd) == 0;
  const int error = errno;
  ::close(fd);
  if (!good) cannot_make(path, error);
}
}  // namespace

NewFiles::~NewFiles() {
  std::error_code ignored;
  if (!lent_.empty())
    for (const auto& entry : fs::directory_iterator(lent_, ignored))
      if (entry.path().filename() != "lost+found") fs::remove_all(entry.path(), ignored);
  for (auto path = made_.rbegin(); path != made_.rend(); ++path) fs::remove(*path, ignored);
}

void NewFiles::folder(const fs::path& path, mode_t mode, const Owner& owner) {
  if (std::error_code unknown; fs::is_directory(path, unknown)) return;
  folder(path.parent_path(), 0755);
  if (::mkdir(path.c_str(), 0700) != 0) cannot_make(path, errno);
  made_.push_back(path);
  const int fd = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  if (fd < 0) cannot_make(path, errno);
  complete(fd, path, "", mode, owner);
}

void NewFiles::file(const fs::path& path, const std::string& text, mode_t mode, const Owner& owner) {
  const int fd = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (fd < 0) cannot_make(path, errno);
  made_.push_back(path);
  complete(fd, path, text, mode, owner);
}

void NewFiles::keep() {
  made_.clear();
  lent_.clear();
}

}  // namespace settled
