// The bank's append-only log, the only proof of what was executed. A line counts when it is on the disk. An
// answer to a request waits for the request's line. Lines that arrive while the disk is busy share one flush.
#pragma once
#include <condition_variable>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <functional>
#include <mutex>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

namespace settled::sandbox {

class BankLog {
 public:
  /// Opens or creates the file, and passes each of its lines to `line`, in order. If the last line is
  /// incomplete, no client has an answer for it, so it is cut off. Throws std::runtime_error if the file
  /// cannot be used.
  BankLog(const std::filesystem::path& file, const std::function<void(std::string_view line)>& line);
  /// Writes all lines to the disk first.
  ~BankLog();
  BankLog(const BankLog&) = delete;
  BankLog& operator=(const BankLog&) = delete;

  /// The number of the next line. Lines count from 1.
  std::uint64_t next_number() const;
  /// Queues one line, given without line feed. It is not on the disk yet.
  void append(std::string_view line);
  /// Calls `done` on the log's own thread when all lines that were appended before are on the disk. Ends the
  /// process if the disk fails: a bank that cannot log a payment must not make it.
  void when_written(std::function<void()> done);
  /// Up to `limit` lines after line number `after`. Only lines that are on the disk.
  std::string read(std::uint64_t after, std::size_t limit) const;
  std::size_t torn_bytes() const { return torn_bytes_; }

 private:
  void flush();

  int file_ = -1;
  std::size_t torn_bytes_ = 0;
  mutable std::mutex mutex_;
  std::condition_variable work_;
  std::string queued_;
  std::vector<std::uint64_t> ends_;                                      // end of each line in the file
  std::uint64_t durable_ = 0;                                            // lines on the disk
  std::deque<std::pair<std::uint64_t, std::function<void()>>> waiting_;  // by the line that they wait for
  bool ending_ = false;
  std::thread flusher_;
};

}  // namespace settled::sandbox
