#include "apps/settlectl/install/backups/piped_program.hpp"

#include <array>
#include <cerrno>
#include <fcntl.h>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace settled::ctl {
namespace {
std::size_t bytes_moved(const std::function<ssize_t()>& call) {
  ssize_t count = call();
  while (count < 0 && errno == EINTR) count = call();
  if (count < 0) throw std::system_error(errno, std::generic_category(), "pipe");
  return static_cast<std::size_t>(count);
}

/// A program may end before its input does. The rest is read here, so that our writes do not fail.
void close_end_of_program(int end, PipedProgram::Role role) {
  std::array<char, 1U << 16U> rest{};
  while (role == PipedProgram::Role::reads && ::read(end, rest.data(), rest.size()) > 0) {
  }
  ::close(end);
}
}  // namespace

PipedProgram::PipedProgram(Role role, FileProgram program) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) throw std::system_error(errno, std::generic_category(), "pipe");
  if (role == Role::reads) std::swap(ends[0], ends[1]);
  our_end_ = ends[0];
  run_ = std::async(std::launch::async, [role, its_end = ends[1], run = std::move(program)] {
    try {
      auto result = run("/proc/" + std::to_string(::getpid()) + "/fd/" + std::to_string(its_end));
      close_end_of_program(its_end, role);
      return result;
    } catch (...) {
      close_end_of_program(its_end, role);
      throw;
    }
  });
}

// The future then waits for the program, which ends with its pipe.
PipedProgram::~PipedProgram() {
  if (our_end_ >= 0) ::close(our_end_);
}

std::size_t PipedProgram::read(std::span<char> buffer) const {
  return bytes_moved([&] { return ::read(our_end_, buffer.data(), buffer.size()); });
}

void PipedProgram::write(std::string_view bytes) const {
  while (!bytes.empty())
    bytes.remove_prefix(bytes_moved([&] { return ::write(our_end_, bytes.data(), bytes.size()); }));
}

ChildRun PipedProgram::finish() {
  ::close(std::exchange(our_end_, -1));
  return run_.get();
}

}  // namespace settled::ctl
