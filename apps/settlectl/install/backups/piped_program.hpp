// Connects us to a program that expects a file. What passes between us never lies on a disk.
#pragma once
#include "postgres/child_process.hpp"

#include <cstdint>
#include <functional>
#include <future>
#include <span>
#include <string_view>

namespace settled::ctl {

/// Runs a program to its end on the file at this path.
using FileProgram = std::function<ChildRun(const std::string& path)>;

/// Runs the program in another thread, with a pipe as its file. Throws std::system_error.
class PipedProgram {
 public:
  enum class Role : std::uint8_t { reads, writes };

  PipedProgram(Role role, FileProgram program);
  ~PipedProgram();
  PipedProgram(const PipedProgram&) = delete;
  PipedProgram& operator=(const PipedProgram&) = delete;

  /// Returns the number of bytes; 0 when the program has ended. REQUIRES: the program writes.
  std::size_t read(std::span<char> buffer) const;
  /// The bytes are dropped if the program has ended. REQUIRES: the program reads.
  void write(std::string_view bytes) const;
  /// Closes the pipe, and waits for the program. Throws what `program` has thrown.
  ChildRun finish();

 private:
  int our_end_ = -1;
  std::future<ChildRun> run_;
};

}  // namespace settled::ctl
