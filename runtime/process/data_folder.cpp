#include "runtime/process/data_folder.hpp"

#include "config/places.hpp"
#include "security/openssl_owner.hpp"

#include <cerrno>
#include <chrono>
#include <cstring>
#include <dirent.h>
#include <fcntl.h>
#include <fstream>
#include <stdexcept>
#include <string>
#include <sys/file.h>
#include <thread>
#include <unistd.h>

namespace settled {
namespace {
using namespace std::chrono_literals;

/// A process that was just killed releases its folder within moments.
constexpr auto patience = 5s;

std::string first_line(const std::filesystem::path& file) {
  std::ifstream in(file);
  std::string line;
  std::getline(in, line);
  return line;
}
}  // namespace

CannotWrite::CannotWrite(const std::filesystem::path& file)
    : std::runtime_error("cannot write " + file.string() + ": " + std::strerror(errno) + '.') {}

void write_whole_file(const std::filesystem::path& file, const std::string& text) {
  const auto part = file.string() + ".part";
  const int fd = ::open(part.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  if (fd < 0) throw CannotWrite(part);
  errno = ENOSPC;  // a short write names no cause
  const bool good =
      ::write(fd, text.data(), text.size()) == static_cast<ssize_t>(text.size()) && ::fsync(fd) == 0;
  ::close(fd);
  if (!good) {
    ::unlink(part.c_str());
    throw CannotWrite(part);
  }
  std::filesystem::rename(part, file);
  const OpensslOwner<DIR, ::closedir> folder(
      ::opendir(std::filesystem::absolute(file).parent_path().c_str()));
  if (!folder || (::fsync(::dirfd(folder.get())) != 0 && errno != EINVAL)) throw CannotWrite(file);
}

DataFolder::DataFolder(const std::filesystem::path& folder) {
  std::error_code error;
  if (std::filesystem::create_directories(folder, error); error) {
    errno = error.value();
    throw CannotWrite(folder);
  }
  const auto file = lock_file_in(folder);
  lock_ = ::open(file.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (lock_ < 0) throw CannotWrite(file);
  const auto until = std::chrono::steady_clock::now() + patience;
  while (::flock(lock_, LOCK_EX | LOCK_NB) != 0) {
    if (std::chrono::steady_clock::now() > until) {
      ::close(lock_);
      throw std::runtime_error(folder.string() + " is in use by another settled (pid " + first_line(file) +
                               "). Stop it or choose another --data-dir.");
    }
    std::this_thread::sleep_for(50ms);
  }
  const auto pid = std::to_string(::getpid()) + '\n';
  if (::ftruncate(lock_, 0) != 0 ||
      ::pwrite(lock_, pid.data(), pid.size(), 0) != static_cast<ssize_t>(pid.size())) {
    const CannotWrite why(file);
    ::close(lock_);
    throw why;
  }
}

DataFolder::~DataFolder() { ::close(lock_); }
}  // namespace settled
