// Keeps the large body of an upload on the disk. The file has no name, so a crash leaves nothing behind.
#pragma once
#include "domain/bulk/file_bytes.hpp"
#include "port/limits.hpp"
#include "text/text.hpp"

#include <atomic>
#include <memory>
#include <string>
#include <string_view>

namespace settled {

class UploadFile : public std::enable_shared_from_this<UploadFile> {
 public:
  /// How many files are open. A file may outlive the port.
  using OpenCount = std::shared_ptr<std::atomic<std::size_t>>;

  /// Opens a file for at most `size_max` bytes. Look at `trouble` next.
  UploadFile(const std::string& folder, std::size_t size_max, const HttpLimits& limits, OpenCount open);
  ~UploadFile() { close(); }
  UploadFile(const UploadFile&) = delete;
  UploadFile& operator=(const UploadFile&) = delete;

  /// Drops the bytes if there is trouble.
  void append(std::string_view bytes);
  /// Why the body is not kept; empty: it is kept.
  const Text& trouble() const { return trouble_; }
  /// The file stays open until the last copy of the result is gone. REQUIRES: there is no trouble.
  FileBytes content() const;

 private:
  void give_up(int error);
  void close();

  OpenCount open_;  // null: this file does not count any more
  int descriptor_ = -1;
  std::size_t size_ = 0;
  Text trouble_;
};

}  // namespace settled
