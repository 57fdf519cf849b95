// The file of `compliance.blocked_list`. A name that is added holds at once. One that is taken out holds
// until the next start, because the file may be only half written.
#pragma once

#include "domain/compliance/screening_lists.hpp"

#include <filesystem>
#include <mutex>

namespace settled {

/// Thread-safe.
class BlockedListFile {
 public:
  explicit BlockedListFile(std::string path) : path_(std::move(path)) {}
  /// Reads the file if it has changed. A refusal names the wrong lines; the list then stays as it is.
  Result<BlockedFilePtr> read();
  /// Null: it has no name.
  BlockedFilePtr now() const;

 private:
  const std::string path_;
  mutable std::mutex mutex_;
  BlockedFilePtr list_;
  std::optional<std::pair<std::filesystem::file_time_type, std::uintmax_t>> read_;  // its time and size
};

}  // namespace settled
