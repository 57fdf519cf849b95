// Makes files and folders, and never touches one that exists. Unless they are kept, they are removed again.
#pragma once
#include "postgres/child_process.hpp"

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace settled {

/// All functions throw StartFailure.
class NewFiles {
 public:
  using Owner = std::optional<UnixUser>;  // none: this process's user

  NewFiles() = default;
  ~NewFiles();
  NewFiles(const NewFiles&) = delete;
  NewFiles& operator=(const NewFiles&) = delete;

  /// Also makes the folders above it. One that exists stays as it is.
  void folder(const std::filesystem::path& path, mode_t mode, const Owner& owner = {});
  /// It is on the disk when this returns.
  void file(const std::filesystem::path& path, const std::string& text, mode_t mode, const Owner& owner = {});
  /// Another program is about to fill this empty folder. That is removed, too.
  void lend(const std::filesystem::path& empty_folder) { lent_ = empty_folder; }
  void keep();

 private:
  std::vector<std::filesystem::path> made_;
  std::filesystem::path lent_;
};

}  // namespace settled
