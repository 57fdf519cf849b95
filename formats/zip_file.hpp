// Reads and writes ZIP files with libzip. The reader unpacks a part piece by piece.
#pragma once
#include "domain/bulk/file_bytes.hpp"
#include "formats/pieces.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace settled {

/// For one thread at a time.
class ZipFile {
 public:
  enum class Fault : std::uint8_t { none, damaged, password, too_large };

  /// It is a fault if the parts that are read unpack to more than `unpacked_bytes_max` together.
  ZipFile(FileBytes content, std::size_t unpacked_bytes_max);

  struct Part {
    std::string name;
    std::size_t size = 0;  // unpacked
  };
  std::vector<Part> parts() const;
  /// Names are compared without case.
  bool has(const std::string& name) const;
  /// A fault ends the pieces early. The checksum of a part is compared at its end. A missing part is a fault.
  Pieces part(const std::string& name) const;
  /// The first one of the file, or of any part.
  Fault fault() const;

 private:
  struct Archive;
  std::shared_ptr<Archive> archive_;
};

/// A ZIP file with these names and contents.
std::string zipped(const std::vector<std::pair<std::string, std::string>>& parts);

}  // namespace settled
