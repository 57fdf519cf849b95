// Reads a text from its start to its end, piece by piece.
#pragma once
#include "domain/bulk/file_bytes.hpp"
#include "text/encoding/encodings.hpp"

#include <functional>
#include <istream>
#include <streambuf>
#include <string>

namespace settled {

/// Returns the next piece, which is empty only at the end. Throws if the disk fails.
using Pieces = std::function<std::string()>;

/// The text as UTF-8, without its byte order mark.
Pieces utf8_pieces(FileBytes content, Encoding encoding);
/// The same for a text that is UTF-16 if it begins so. Otherwise its bytes stay as they are.
Pieces text_pieces(const FileBytes& content);

class PieceStream : private std::streambuf, public std::istream {
 public:
  explicit PieceStream(Pieces pieces);

 private:
  int underflow() override;
  Pieces pieces_;
  std::string piece_;
};

}  // namespace settled
