// Checks a file of evidence, compressed or not, piece by piece. It needs nothing but the file.
#pragma once
#include "security/evidence/evidence_writer.hpp"

struct ZSTD_DCtx_s;

namespace settled {

struct CheckedEvidence {
  std::string about, made_at;
  std::string public_key;  // the reader must know that it is the house's
  std::int64_t seals = 0, sealed_records = 0, rows = 0;
  std::string last_sealed_at;
  std::vector<ListedFile> files;
  struct Cover {
    std::string currency, state, owed, held;
  };
  std::vector<Cover> covers;  // of a proof of cover
};

/// A seal and the end of a file have a key and its signature as their last two values.
bool line_is_signed(std::string_view line);

/// Both functions throw SecurityError at the first fault.
class EvidenceCheck {
 public:
  void add(std::string_view bytes);
  CheckedEvidence finish();

 private:
  using Values = std::vector<std::string_view>;
  void add_text(std::string_view text);
  void add_line(std::string_view line);
  void check_seal(std::string_view line, const Values& values);
  void check_end(std::string_view line, const Values& values);
  void expect(bool well_formed) const;
  std::size_t number(std::string_view text) const;

  std::shared_ptr<ZSTD_DCtx_s> unpacker_;  // null: the file is text
  bool in_frame_ = false, in_period_ = false;
  std::string begun_line_;
  std::int64_t lines_ = 0;
  RunningSha256 whole_;
  HashTree tree_;
  std::vector<std::string> keys_;
  CheckedEvidence found_;
};
}  // namespace settled
