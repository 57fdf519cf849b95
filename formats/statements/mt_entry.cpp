#include "formats/statements/mt_entry.hpp"

#include "formats/statements/field_values.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
bool is_digit(char c) { return c >= '0' && c <= '9'; }
bool is_letter(char c) { return (c | ' ') >= 'a' && (c | ' ') <= 'z'; }

/// Takes the subfields of a line from its start.
class Subfields {
 public:
  explicit Subfields(std::string_view line) : rest_(line) {}

  std::string_view rest() const { return rest_; }
  void skip_blanks() {
    take_while([](char c) { return c == ' '; });
  }
  std::string_view digits() { return take_while(is_digit); }
  /// In capitals; 0: no letter follows.
  char letter() {
    return !rest_.empty() && is_letter(rest_[0]) ? static_cast<char>(take(1)[0] & ~' ') : '\0';
  }

  /// A blank belongs to it only between groups of three digits.
  std::string_view amount() {
    const auto is_part = [](char c) { return is_digit(c) || c == ',' || c == '.'; };
    std::size_t size = 0;
    for (bool whole = true; size < rest_.size(); ++size) {
      const auto group = rest_.substr(size + 1, 3);
      const bool grouping = rest_[size] == ' ' && whole && size > 0 && group.size() == 3 && all_digits(group);
      if (!is_part(rest_[size]) && !grouping) break;
      whole = whole && rest_[size] != ',';
    }
    return take(size);
  }

  /// A letter and three characters, of which the last may be a blank.
  std::string_view type() {
    const auto is_code = [](char c) { return is_digit(c) || is_letter(c); };
    const bool fits = rest_.size() >= 4 && is_letter(rest_[0]) && is_code(rest_[1]) && is_code(rest_[2]) &&
                      (is_code(rest_[3]) || rest_[3] == ' ') && !rest_.starts_with("NONREF");
    return trimmed(take(fits ? 4 : 0));
  }

 private:
  std::string_view take(std::size_t size) {
    const auto taken = rest_.substr(0, size);
    rest_.remove_prefix(taken.size());
    return taken;
  }
  std::string_view take_while(auto belongs) {
    return take(static_cast<std::size_t>(std::ranges::find_if_not(rest_, belongs) - rest_.begin()));
  }

  std::string_view rest_;
};

/// The standard has YYMMDD and an optional MMDD. Some banks write the years in full, or in both dates.
void read_mt_dates(std::string_view digits, const MtField& field, BankEntry& entry,
                   StatementBuilder& builder) {
  const std::size_t size = digits.size() == 8 || digits.size() == 16 ? 8 : 6;
  const auto value = digits.substr(0, size), booking = digits.substr(value.size());
  entry.value_date = compact_day(value);
  entry.booking_date = booking.size() == 4 ? day_near(booking, value) : compact_day(booking);
  if (entry.value_date.empty() || (!booking.empty() && entry.booking_date.empty()))
    builder.warning({field.line, std::string(field.tag)},
                    say_statement("entry_no_day", excerpt(entry.value_date.empty() ? value : booking)));
}
}  // namespace

std::optional<BankEntry> read_mt_entry(const MtField& field, StatementBuilder& builder) {
  const std::string_view text = field.text;
  const auto line = text.substr(0, text.find('\n'));
  Subfields subfields(line);
  subfields.skip_blanks();
  const auto dates = subfields.digits();
  subfields.skip_blanks();
  // C, D; RC and RD reverse a credit and a debit; EC and ED are expected.
  const char first = subfields.letter(), mark = first == 'R' || first == 'E' ? subfields.letter() : first;
  subfields.letter();  // the third letter of the currency
  subfields.skip_blanks();
  const auto amount = amount_in_field(subfields.amount(), ',');
  if (dates.empty() || (mark != 'C' && mark != 'D') || !amount) {
    builder.error({field.line, std::string(field.tag)}, say_statement("mt_entry_unreadable", excerpt(line)));
    return std::nullopt;
  }
  BankEntry entry{.line = field.line,
                  .amount = (mark == 'D') != (first == 'R') ? -*amount : *amount,
                  .status = first == 'E' ? EntryStatus::pending : EntryStatus::booked,
                  .reversal = first == 'R'};
  read_mt_dates(dates, field, entry, builder);
  subfields.skip_blanks();
  entry.type = subfields.type();
  const auto references = subfields.rest();
  const auto slashes = references.find("//");
  entry.details.references.owner = tidy_reference(references.substr(0, slashes));
  if (slashes != references.npos)
    entry.details.references.bank = tidy_reference(references.substr(slashes + 2));
  entry.information = tidy_text(text.substr(line.size()));
  return entry;
}

std::optional<BankAmount> mt_charges(std::string_view text, std::string_view currency) {
  constexpr std::string_view code = "/CHGS/";
  const auto at = text.find(code);
  if (at == text.npos || currency.empty()) return std::nullopt;
  text.remove_prefix(at + code.size());
  if (!text.starts_with(currency)) return std::nullopt;
  return amount_in_field(Subfields(text.substr(currency.size())).amount(), ',');
}

}  // namespace settled
