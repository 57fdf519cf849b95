// The content of a file that may be too large for memory. It is read in pieces.
#pragma once
#include "domain/digest.hpp"

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

namespace settled {

/// Copies share the content, and any thread may read it.
class FileBytes {
 public:
  /// Returns exactly `count` bytes, or throws: a file that seems to end early would lose payments.
  using Read = std::function<std::string(std::size_t at, std::size_t count)>;
  static constexpr std::size_t piece = 64 * 1024;

  FileBytes() = default;
  explicit FileBytes(std::string in_memory);
  FileBytes(std::size_t size, Read read);

  std::size_t size() const { return size_; }
  /// Returns fewer bytes than `most` only at the end.
  std::string read(std::size_t at, std::size_t most = piece) const;
  /// REQUIRES: the part lies inside the content.
  FileBytes part(std::size_t at, std::size_t size) const;
  /// As std::string::find.
  std::size_t find(std::string_view text, std::size_t from = 0) const;

 private:
  std::size_t size_ = 0;
  Read read_;
};

/// What is stored of the content with this SHA-256: perhaps its encrypted form.
using StoredForm = std::function<FileBytes(const FileBytes& content, const Digest& hash)>;
inline FileBytes as_it_is(const FileBytes& content, const Digest&) { return content; }

}  // namespace settled
