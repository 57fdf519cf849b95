#include "security/evidence/evidence_check.hpp"

#include "security/secret.hpp"
#include "text/catalogue/history.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/utf8.hpp"
#include "text/whole_number.hpp"

#include <zstd.h>

namespace settled {
namespace {
/// No line that the check looks into has more. The last one has the rest.
std::vector<std::string_view> values_of_line(std::string_view line) {
  constexpr std::size_t most = 12;
  std::vector<std::string_view> values;
  for (auto tab = line.find('\t'); tab != line.npos && values.size() < most; tab = line.find('\t')) {
    values.push_back(line.substr(0, tab));
    line.remove_prefix(tab + 1);
  }
  values.push_back(line);
  return values;
}

namespace of_seal {
enum : std::uint8_t { number = 2, root = 5, sealed_at, key = 8, count = 10 };
}
}  // namespace

bool line_is_signed(std::string_view line) {
  const auto values = values_of_line(line);
  if (values.size() < 3) return false;
  const auto key = values[values.size() - 2], signature = values.back();
  return is_signed_by(line.substr(0, line.size() - key.size() - signature.size() - 2), key, signature);
}

void EvidenceCheck::add(std::string_view bytes) {
  const bool first = !unpacker_ && lines_ == 0 && begun_line_.empty();
  if (first && bytes.starts_with("\x28\xB5\x2F\xFD")) unpacker_.reset(ZSTD_createDCtx(), ZSTD_freeDCtx);
  if (!unpacker_) return add_text(bytes);
  std::string text(ZSTD_DStreamOutSize(), '\0');
  for (ZSTD_inBuffer in{bytes.data(), bytes.size(), 0}; in.pos < in.size;) {
    ZSTD_outBuffer out{text.data(), text.size(), 0};
    const auto left = ZSTD_decompressStream(unpacker_.get(), &out, &in);
    if (ZSTD_isError(left) != 0) throw SecurityError(say_history("evidence_changed"));
    in_frame_ = left != 0;
    add_text({text.data(), out.pos});
  }
}

void EvidenceCheck::add_text(std::string_view text) {
  constexpr std::size_t line_bytes_max = 64U << 20U;
  for (auto end = text.find('\n'); end != text.npos; end = text.find('\n')) {
    add_line(begun_line_.append(text.substr(0, end)));
    if (found_.public_key.empty()) whole_.add(begun_line_ += '\n');
    begun_line_.clear();
    text.remove_prefix(end + 1);
  }
  expect(begun_line_.append(text).size() < line_bytes_max);
}

void EvidenceCheck::add_line(std::string_view line) {
  const auto values = values_of_line(line);
  const auto kind = values.front();
  expect(found_.public_key.empty() && values.size() > 1);
  if (lines_ == 0) {
    expect(line.starts_with(evidence_mark) && values.size() == 4 && !has_control(values[2]) &&
           !has_control(values[3]));
    found_.about = values[2];
    found_.made_at = values[3];
  } else if (kind == "row") {
    ++found_.rows;
    if (values[1] == "cover") {
      expect(values.size() > 5 && std::ranges::none_of(values, has_control) &&
             (values[3] == "covered" || values[3] == "shortfall" || values[3] == "missing"));
      found_.covers.push_back(
          {std::string(values[2]), std::string(values[3]), std::string(values[4]), std::string(values[5])});
    }
  } else if (kind == "key") {
    keys_.emplace_back(values[1]);
  } else if (kind == "file") {
    expect(values.size() == 5 && values[2].find('/') == line.npos && !has_control(values[2]));
    found_.files.push_back(
        {std::string(values[1]), std::string(values[2]), number(values[3]), std::string(values[4])});
  } else if (kind == "hidden") {
    Digest hash{};
    expect(values.size() == 3 && number(values[1]) < 64 && read_hex(values[2], hash));
    tree_.add(HashTree::Branch{static_cast<int>(number(values[1])), hash});
  } else if (kind == "seal") {
    check_seal(line, values);
  } else if (kind == "end") {
    check_end(line, values);
  } else if (kind != "columns") {
    tree_.add(line);
    in_period_ = true;
    ++found_.sealed_records;
  }
  ++lines_;
}

void EvidenceCheck::check_seal(std::string_view line, const Values& values) {
  expect(values.size() == of_seal::count && !has_control(values[of_seal::sealed_at]));
  const auto seal = number(values[of_seal::number]);
  if (!line_is_signed(line)) throw SecurityError(say_history("seal_not_signed", seal));
  if (std::ranges::count(keys_, values[of_seal::key]) == 0)
    throw SecurityError(say_history("seal_of_other_key", values[of_seal::key]));
  if (hex_of(tree_.finish()) != values[of_seal::root])
    throw SecurityError(say_history("records_changed", seal, values[of_seal::sealed_at]));
  in_period_ = false;
  ++found_.seals;
  found_.last_sealed_at = values[of_seal::sealed_at];
}

void EvidenceCheck::check_end(std::string_view line, const Values& values) {
  expect(values.size() == 4 && !in_period_);
  if (hex_of(whole_.finish()) != values[1] || !line_is_signed(line))
    throw SecurityError(say_history("evidence_changed"));
  found_.public_key = values[2];
}

CheckedEvidence EvidenceCheck::finish() {
  expect(lines_ > 0 || in_frame_);
  if (found_.public_key.empty() || in_frame_) throw SecurityError(say_history("evidence_cut"));
  expect(begun_line_.empty());
  return found_;
}

void EvidenceCheck::expect(bool well_formed) const {
  if (!well_formed)
    throw SecurityError(lines_ == 0 ? say_history("no_evidence") : say_history("evidence_line", lines_ + 1));
}

std::size_t EvidenceCheck::number(std::string_view text) const {
  const auto found = whole_number_in<std::size_t>(text);
  expect(found.has_value());
  return found.value_or(0);
}
}  // namespace settled
