#include "formats/pieces.hpp"

namespace settled {

Pieces utf8_pieces(FileBytes content, Encoding encoding) {
  return [content = std::move(content), utf8 = Utf8From(encoding), at = std::size_t{0}]() mutable {
    std::string text;
    while (text.empty() && at < content.size()) {
      const auto bytes = content.read(at);
      text = utf8.convert(bytes, at + bytes.size() == content.size());
      if (at == 0 && text.starts_with(byte_order_mark)) text.erase(0, byte_order_mark.size());
      at += bytes.size();
    }
    return text;
  };
}

Pieces text_pieces(const FileBytes& content) {
  return utf8_pieces(content, encoding_by_start(content.read(0, 2)));
}

PieceStream::PieceStream(Pieces pieces) : std::istream(this), pieces_(std::move(pieces)) {
  exceptions(badbit);  // without this, an error of the disk would look like the end of the file
}

int PieceStream::underflow() {
  using Traits = std::char_traits<char>;
  piece_ = pieces_();
  setg(piece_.data(), piece_.data(), piece_.data() + piece_.size());
  return piece_.empty() ? Traits::eof() : Traits::to_int_type(piece_.front());
}
}  // namespace settled
