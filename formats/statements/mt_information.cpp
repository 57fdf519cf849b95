// The field :86:. Its parts are joined before they are decoded, because a bank may wrap inside a character.
#include "formats/statements/field_values.hpp"
#include "formats/statements/mt_entry.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
/// A code, and the text up to the next one. The text before the first code has none.
struct CodedPart {
  std::string_view code, value;
};

/// `code_at(place)` gives the code that begins there with all its signs, or nothing.
std::vector<CodedPart> coded_parts(std::string_view text, const auto& code_at) {
  std::vector<CodedPart> parts(1);
  std::size_t from = 0;
  for (std::size_t at = 0; at < text.size();) {
    const std::string_view code = code_at(at);
    if (code.empty()) {
      ++at;
      continue;
    }
    parts.back().value = text.substr(from, at - from);
    parts.push_back({code, {}});
    from = at += code.size();
  }
  parts.back().value = text.substr(from);
  return parts;
}

template <std::size_t n>
std::string_view code_at_start(std::string_view text, const std::array<std::string_view, n>& codes) {
  const auto* found = std::ranges::find_if(codes, [text](auto code) { return text.starts_with(code); });
  return found == codes.end() ? std::string_view() : *found;
}

void keep_first(std::string& place, std::string value) {
  if (place.empty()) place = std::move(value);
}

/// "EREF+…SVWZ+…". A mark counts after a blank, or at the start of a subfield.
void read_sepa_marks(std::string_view text, const std::vector<std::size_t>& starts, EntryDetails& details) {
  static constexpr std::array<std::string_view, 12> marks{"EREF+", "KREF+", "MREF+", "CRED+",
                                                          "DEBT+", "COAM+", "OAMT+", "SVWZ+",
                                                          "ABWA+", "ABWE+", "IBAN+", "BIC+"};
  std::size_t after_mark = 0;
  const auto mark_at = [&](std::size_t at) {
    const bool may_begin = at == after_mark || text[at - 1] == ' ' || std::ranges::binary_search(starts, at);
    const auto mark = may_begin ? code_at_start(text.substr(at), marks) : std::string_view();
    if (!mark.empty()) after_mark = at + mark.size();
    return mark;
  };
  for (const auto& [mark, value] : coded_parts(text, mark_at)) {
    if (mark.empty() || mark == "SVWZ+") append_words(details.text, tidy_text(value));
    if (mark == "EREF+") keep_first(details.references.end_to_end, tidy_reference(value));
    if (mark == "KREF+") keep_first(details.references.batch, tidy_reference(value));
    if (mark == "IBAN+") keep_first(details.counterparty.account, tidy_text(value));
    if (mark == "BIC+") keep_first(details.counterparty.bank, tidy_text(value));
  }
}

/// The sign before the numbers of the subfields, as in "166?00…". 0: the text has none.
char subfield_sign(std::string_view text) {
  text.remove_prefix(all_digits(text.substr(0, 3)) ? std::min<std::size_t>(3, text.size()) : 0);
  const bool fits = text.size() >= 3 && all_digits(text.substr(1, 2)) &&
                    std::string_view("?<^~>@'{").find(text[0]) != text.npos;
  return fits ? text[0] : '\0';
}

void read_subfields(std::string_view text, char sign, BankEntry& entry) {
  const auto number_at = [&](std::size_t at) {
    const bool fits = text[at] == sign && at + 2 < text.size() && all_digits(text.substr(at + 1, 2));
    return text.substr(at, fits ? 3 : 0);
  };
  Counterparty& other = entry.details.counterparty;
  std::string remittance, name, posting_text;
  std::vector<std::size_t> starts;
  for (const auto& [code, value] : coded_parts(text, number_at)) {
    const auto number = code.substr(code.empty() ? 0 : 1);
    if (number.starts_with('2') || (number >= "60" && number <= "63")) {
      starts.push_back(remittance.size());
      remittance += value;
    }
    if (number == "00") posting_text = tidy_text(value);
    if (number == "30") other.bank = tidy_text(value);
    if (number == "31" || (number == "38" && !trimmed(value).empty())) other.account = tidy_text(value);
    if (number == "32" || number == "33") name += value;
  }
  other.name = tidy_text(name);
  read_sepa_marks(remittance, starts, entry.details);
  keep_first(entry.details.text, std::move(posting_text));
}

std::string_view without_last_slashes(std::string_view value) {
  return value.substr(0, value.find_last_not_of("/ ") + 1);
}

/// "/REMI/USTD//a text" or "/REMI/STRD/CUR/a reference".
void read_remittance(std::string_view value, EntryDetails& details) {
  constexpr std::size_t structured = std::string_view("STRD/CUR/").size();
  if (value.starts_with("STRD/") && value.size() > structured && value[structured - 1] == '/') {
    details.references.creditor = tidy_text(value.substr(structured));
    return;
  }
  if (value.starts_with("USTD/"))
    value.remove_prefix(std::min(value.find_first_not_of('/', 4), value.size()));
  append_words(details.text, tidy_text(value));
}

/// "/CNTP/account/bank/name/town/"
void read_counterparty(std::string_view value, Counterparty& other) {
  for (std::string* place : {&other.account, &other.bank, &other.name}) {
    const auto end = std::min(value.find('/'), value.size());
    keep_first(*place, tidy_text(value.substr(0, end)));
    value.remove_prefix(std::min(end + 1, value.size()));
  }
}

/// Returns false if the text has no such code. Only known codes count, because values have slashes, too.
bool read_slash_codes(std::string_view text, BankEntry& entry) {
  static constexpr std::array<std::string_view, 30> codes{
      "/TRTP/", "/IBAN/", "/BIC/",  "/NAME/", "/REMI/", "/EREF/", "/ORDP/", "/BENM/", "/CSID/", "/MARF/",
      "/RTRN/", "/PREF/", "/PURP/", "/ISDT/", "/SVCL/", "/ULTC/", "/ULTD/", "/TRCD/", "/CNTP/", "/RTYP/",
      "/BUSP/", "/ADDR/", "/ID/",   "/INIT/", "/TXT/",  "/OCMT/", "/CHGS/", "/EXCH/", "/ROC/",  "/UETR/"};
  if (text.find('/') == text.npos) return false;
  const auto parts = coded_parts(text, [&](std::size_t at) {
    return text[at] == '/' ? code_at_start(text.substr(at), codes) : std::string_view();
  });
  if (parts.size() == 1) return false;
  EntryDetails& details = entry.details;
  // With both parties named, the payee of a debit is the other one.
  const std::string_view other_party = entry.amount.is_negative() ? "/BENM/" : "/ORDP/";
  const bool names_other = std::ranges::find(parts, other_party, &CodedPart::code) != parts.end();
  bool of_other = true;
  for (const auto& [code, with_slashes] : parts) {
    const auto value = without_last_slashes(with_slashes);
    const bool is_party = code == "/ORDP/" || code == "/BENM/";
    if (is_party) of_other = code == other_party || !names_other;
    if (code == "/ULTC/" || code == "/ULTD/" || code == "/INIT/") of_other = false;
    if (of_other && (is_party || code == "/NAME/")) keep_first(details.counterparty.name, tidy_text(value));
    if (of_other && code == "/IBAN/") keep_first(details.counterparty.account, tidy_text(value));
    if (of_other && code == "/BIC/") keep_first(details.counterparty.bank, tidy_text(value));
    if (code == "/CNTP/") read_counterparty(value, details.counterparty);
    if (code.empty() || code == "/REMI/" || code == "/TXT/") read_remittance(value, details);
    if (code == "/EREF/" || code == "/ROC/") keep_first(details.references.end_to_end, tidy_reference(value));
    if (code == "/PREF/") keep_first(details.references.batch, tidy_reference(value));
    if (code == "/UETR/") details.references.uetr = tidy_text(value);
    if (code == "/RTRN/") details.return_reason = tidy_text(value);
  }
  return true;
}
}  // namespace

std::string mt_free_text(std::string_view lines) {
  constexpr std::size_t full_line = 65;
  std::string text;
  text.reserve(lines.size());
  for (auto end = lines.find('\n'); end != lines.npos; end = lines.find('\n')) {
    text.append(lines, 0, end).append(end == full_line ? 0 : 1, ' ');
    lines.remove_prefix(end + 1);
  }
  return tidy_text(text.append(lines));
}

void read_mt_information(std::string_view lines, BankEntry& entry) {
  std::string joined(trimmed(lines));
  std::erase(joined, '\n');
  if (const char sign = subfield_sign(joined)) {
    read_subfields(joined, sign, entry);
  } else if (!read_slash_codes(joined, entry)) {
    entry.details.text = mt_free_text(lines);
    return;
  }
  append_words(entry.information, tidy_text(joined));
}

}  // namespace settled
