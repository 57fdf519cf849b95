// Where the files of the archive lie: a folder, or a bucket with object lock.
#pragma once
#include "text/time.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// Each function blocks, and throws std::runtime_error with the cause.
class ArchiveStore {
 public:
  virtual ~ArchiveStore() = default;
  /// Returns when the file is durable: with its version, if the store can lock it.
  virtual std::string put(const std::string& name, const std::string& bytes, Micros locked_until) = 0;
  virtual std::string get(const std::string& name, const std::string& version, std::size_t size) = 0;
  /// What was last put under this name, of at most 4 KiB. Empty: nothing was.
  virtual std::string newest(const std::string& name) = 0;
  /// Throws if it cannot be reached as it is set up.
  virtual void probe() = 0;
  /// None if we may not list them.
  virtual std::vector<std::string> names() = 0;
  /// False if it may only be out of sight, as on a disk that is not mounted.
  virtual bool can_remove(const std::string& /*name*/) { return true; }
  /// A file that is not there is no error.
  virtual void remove(const std::string& name, const std::string& version) = 0;
};
}  // namespace settled
