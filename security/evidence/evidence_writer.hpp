// Writes a file of evidence: lines with tabs between their values, and a signature at the end.
// docs/operate/retention.md has the format.
#pragma once
#include "security/digest.hpp"
#include "security/evidence/hash_tree.hpp"
#include "security/evidence/seal_key.hpp"
#include "text/time.hpp"

namespace settled {

inline constexpr std::string_view evidence_mark = "settled-evidence\t1\t";

/// A file that a manifest names.
struct ListedFile {
  std::string content, name;
  std::size_t size = 0;
  std::string sha256;
};

class EvidenceWriter {
 public:
  enum class Form : std::uint8_t { text, zstd };
  /// Gets the file in pieces of some megabytes.
  using Sink = std::function<void(std::string_view bytes)>;

  EvidenceWriter(SealKey key, std::string_view about, Micros now, Form form, Sink sink);
  EvidenceWriter(const EvidenceWriter&) = delete;
  EvidenceWriter& operator=(const EvidenceWriter&) = delete;

  /// Each record of a period, in their order. Of one that is not shown, only a hash gets into the file.
  void record(std::string_view text, bool shown);
  /// After them.
  void seal(std::string_view signed_line);
  /// What only the file's own signature covers.
  void row(std::string_view table, std::string_view values);
  void columns(std::string_view table, std::string_view names);
  void file(const ListedFile& listed);
  void finish();

 private:
  void line(std::initializer_list<std::string_view> values);
  void flush();

  const SealKey key_;
  const Form form_;
  const Sink sink_;
  HashTree tree_;
  RunningSha256 whole_;
  std::string text_;
};
}  // namespace settled
