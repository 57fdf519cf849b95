// Locks the data folder for one settled at a time. Only that process writes endpoint.json, the keys and the
// sandbox's log there. The kernel releases the lock when the process ends, even when it is killed.
#pragma once
#include <filesystem>
#include <stdexcept>
#include <string>

namespace settled {

/// A file in the data folder cannot be written. The message names the file.
struct CannotWrite : std::runtime_error {
  /// Reads errno, so create it directly after the call that failed.
  explicit CannotWrite(const std::filesystem::path& file);
};

/// Writes the whole file or nothing, even if the power fails. Throws std::runtime_error.
void write_whole_file(const std::filesystem::path& file, const std::string& text);

class DataFolder {
 public:
  /// Creates the folder if there is none, and locks it. Throws CannotWrite, or a std::runtime_error that
  /// names the settled which uses the folder.
  explicit DataFolder(const std::filesystem::path& folder);
  ~DataFolder();
  DataFolder(const DataFolder&) = delete;
  DataFolder& operator=(const DataFolder&) = delete;

 private:
  int lock_ = -1;
};

}  // namespace settled
