#include "formats/statements/field_values.hpp"

#include "domain/settlements/settlement.hpp"
#include "domain/written/written_amount.hpp"
#include "text/encoding/encodings.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
std::string with_single_blanks(std::string_view text) {
  std::string out(text.size(), ' ');
  std::size_t size = 0;
  bool gap = false;
  for (const char c : text) {
    if (static_cast<unsigned char>(c) <= ' ' || c == '\x7F') {
      gap = size > 0;
      continue;
    }
    size += gap ? 1 : 0;
    out[size++] = c;
    gap = false;
  }
  out.resize(size);
  return out;
}

/// REQUIRES: all_digits(digits), and at most four of them.
int small_number(std::string_view digits) {
  int number = 0;
  for (const char digit : digits) number = number * 10 + (digit - '0');
  return number;
}

/// 0: it is no compact date.
int year_of_compact(std::string_view digits) {
  if (!all_digits(digits) || (digits.size() != 6 && digits.size() != 8)) return 0;
  const int year = small_number(digits.substr(0, digits.size() - 4));
  return digits.size() == 8 ? year : year + (year < 80 ? 2000 : 1900);
}

/// REQUIRES: `month_and_day` has four characters.
std::string day_in(int year, std::string_view month_and_day) {
  auto day = std::to_string(year);
  day.append(1, '-').append(month_and_day, 0, 2).append(1, '-').append(month_and_day, 2);
  return valid_date(day) ? day : std::string();
}
}  // namespace

std::string tidy_text(std::string_view bytes) {
  if (std::ranges::all_of(bytes, [](char c) { return static_cast<unsigned char>(c) < 0x80; }))
    return with_single_blanks(bytes);
  auto text = with_plain_blanks(utf8_or_windows(std::string(bytes)));
  // U+0080 to U+009F are control characters, too.
  for (auto at = text.find('\xC2'); at != text.npos; at = text.find('\xC2', at + 1))
    if (static_cast<unsigned char>(text[at + 1]) < 0xA0) text[at] = text[at + 1] = ' ';
  return with_single_blanks(text);
}

std::string tidy_reference(std::string_view bytes) {
  constexpr std::array<std::string_view, 4> none{"NONREF", "NOTPROVIDED", "NOT PROVIDED", "NOTAVAIL"};
  auto text = tidy_text(bytes);
  if (std::ranges::find(none, text) != none.end()) text.clear();
  return text;
}

void append_words(std::string& text, std::string_view more) {
  if (!text.empty() && !more.empty()) text += ' ';
  text += more;
}

std::optional<BankAmount> amount_in_field(std::string_view text, char decimal) {
  text = trimmed(text);
  if (text.find_first_of(ten_digits) == text.npos) return std::nullopt;
  if (decimal == '.' || text.find('.') == text.npos) {
    std::string standard(text);
    std::ranges::replace(standard, decimal, '.');
    if (const auto amount = BankAmount::from(standard)) return amount;
  }
  if (text.ends_with('.') || text.ends_with(',')) {
    // The sign at the end is the decimal one, which decides "1.500,".
    return amount_in_field(std::string(text) + '0', decimal);
  }
  const auto written = written_amount(text);
  if (!written || !written->unit.empty()) return std::nullopt;
  const auto prescribed = decimal == '.' ? DecimalSign::point : DecimalSign::comma;
  const auto number = written->decided(written->open == decimal ? prescribed : DecimalSign::unknown);
  return number ? BankAmount::from(*number) : std::nullopt;
}

std::string iso_day(std::string_view text) {
  text = text.substr(0, std::string_view("YYYY-MM-DD").size());
  return std::string(valid_date(text) ? text : std::string_view());
}

std::string compact_day(std::string_view digits) {
  const int year = year_of_compact(digits);
  return year == 0 ? std::string() : day_in(year, digits.substr(digits.size() - 4));
}

std::string day_near(std::string_view month_and_day, std::string_view compact) {
  const int year = year_of_compact(compact);
  if (year == 0 || month_and_day.size() != 4 || !all_digits(month_and_day)) return {};
  constexpr int half_a_year = 600;  // as a difference of MMDD
  const int ahead = small_number(month_and_day) - small_number(compact.substr(compact.size() - 4));
  return day_in(year + (ahead > half_a_year ? -1 : ahead < -half_a_year ? 1 : 0), month_and_day);
}

}  // namespace settled
