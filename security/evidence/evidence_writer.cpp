#include "security/evidence/evidence_writer.hpp"

#include "text/encoding/hex.hpp"

#include <stdexcept>
#include <zstd.h>

namespace settled {

EvidenceWriter::EvidenceWriter(SealKey key, std::string_view about, Micros now, Form form, Sink sink)
    : key_(std::move(key)),
      form_(form),
      sink_(std::move(sink)),
      tree_([this](const HashTree::Branch& branch) {
        line({"hidden", std::to_string(branch.height), hex_of(branch.hash)});
      }) {
  line({std::string(evidence_mark).append(about), rfc3339(now)});
  for (const auto& trusted : key_.trusted()) line({"key", trusted});
}

void EvidenceWriter::record(std::string_view text, bool shown) {
  tree_.add(text, shown);
  if (shown) line({text});
}

void EvidenceWriter::seal(std::string_view signed_line) {
  tree_.finish();
  line({signed_line});
}

void EvidenceWriter::row(std::string_view table, std::string_view values) { line({"row", table, values}); }
void EvidenceWriter::columns(std::string_view table, std::string_view names) {
  line({"columns", table, names});
}
void EvidenceWriter::file(const ListedFile& listed) {
  line({"file", listed.content, listed.name, std::to_string(listed.size), listed.sha256});
}

void EvidenceWriter::finish() {
  const auto end = "end\t" + hex_of(whole_.finish());
  text_ += end + '\t' + key_.public_key() + '\t' + key_.sign(end) + '\n';
  flush();
}

void EvidenceWriter::line(std::initializer_list<std::string_view> values) {
  constexpr std::size_t piece_bytes = 16U << 20U;
  const auto begin = text_.size();
  for (const auto value : values) text_.append(value).append(1, '\t');
  text_.back() = '\n';
  whole_.add(std::string_view(text_).substr(begin));
  if (text_.size() >= piece_bytes) flush();
}

void EvidenceWriter::flush() {
  if (form_ == Form::zstd) {
    constexpr int level = 9;
    std::string frame(ZSTD_compressBound(text_.size()), '\0');
    const auto size = ZSTD_compress(frame.data(), frame.size(), text_.data(), text_.size(), level);
    if (ZSTD_isError(size) != 0) throw std::runtime_error(ZSTD_getErrorName(size));
    text_.assign(frame, 0, size);
  }
  sink_(text_);
  text_.clear();
}
}  // namespace settled
