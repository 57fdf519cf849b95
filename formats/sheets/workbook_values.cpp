#include "formats/sheets/workbook_values.hpp"

#include "domain/written/written_amount.hpp"
#include "text/encoding/utf8.hpp"
#include "text/time.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

namespace settled {
namespace {
constexpr std::size_t exact_digits = 15;
/// A difference of two amounts is wrong from about its tenth decimal on. No currency has more than four.
constexpr int decimals_max = 7;

/// Without quoted texts, escaped characters and parts in brackets.
std::string signs_of(std::string_view code) {
  std::string signs;
  for (std::size_t at = 0; at < code.size(); ++at) {
    const char c = code[at];
    if (c == '"' || c == '[')
      at = std::min(code.find(c == '"' ? '"' : ']', at + 1), code.size());
    else if (c == '\\' || c == '_' || c == '*')
      ++at;
    else
      signs += c;
  }
  return signs;
}

/// Of `0\ "€"` and of `[$€-40C] 0`. Empty: it shows none.
std::string currency_in(std::string_view code) {
  code = code.substr(0, code.find(';'));
  for (const auto& [before, ends] : {std::pair<std::string_view, const char*>("[$", "-]"), {"\"", "\""}})
    if (const auto at = code.find(before); at != code.npos) {
      const auto rest = code.substr(at + before.size());
      if (const auto word = trimmed(rest.substr(0, rest.find_first_of(ends)));
          !word.empty() && is_currency_word(word))
        return std::string(word);
    }
  return code.find("€") == code.npos ? "" : "€";
}

std::string decimal_text(double number) {
  std::array<char, 64> text{};
  const auto print = [&](auto... form) {
    return std::string(text.data(),
                       std::to_chars(text.data(), text.data() + text.size(), number, form...).ptr);
  };
  if (std::abs(number) >= 1e15) return print(std::chars_format::scientific);
  const auto whole_digits = print(std::chars_format::fixed, 0).size();
  const int decimals =
      std::clamp(static_cast<int>(exact_digits) - static_cast<int>(whole_digits), 0, decimals_max);
  auto digits = print(std::chars_format::fixed, decimals);
  if (decimals > 0) digits.erase(digits.find_last_not_of('0') + 1);
  if (digits.ends_with('.')) digits.pop_back();
  return digits;
}

std::string day_of_serial(double serial, bool with_time, bool from_1904) {
  constexpr std::int64_t serial_of_1970 = 25'569, days_to_1904 = 1'462, last = 2'958'465;
  const auto day =
      static_cast<std::int64_t>(std::clamp<double>(serial, 0, last)) + (from_1904 ? days_to_1904 : 0);
  constexpr std::int64_t seconds_a_day = 86'400;
  const auto second =
      !with_time ? 0
                 : std::min<std::int64_t>(std::llround((serial - std::floor(serial)) * seconds_a_day),
                                          seconds_a_day - 1);
  auto time = rfc3339(second * one_second).substr(11, 8);
  if (with_time && serial > 0 && serial < 1) return time;
  // An earlier day is an amount that the spreadsheet has taken for a date.
  if (day <= serial_of_1970 || day >= last) return "#DATE";
  const auto date = rfc3339((day - serial_of_1970) * seconds_a_day * one_second).substr(0, 10);
  return second == 0 ? date : date + ' ' + time;
}
}  // namespace

NumberFormat built_in_format(int id) {
  return {.date = (id >= 14 && id <= 22) || (id >= 27 && id <= 36) || (id >= 45 && id <= 47) ||
                  (id >= 50 && id <= 58),
          .time = id >= 18 && id <= 22};
}

NumberFormat format_with_code(std::string_view code) {
  const auto signs = signs_of(code);
  if (signs.find_first_of("0#") == signs.npos)
    return {.date = signs.find_first_of("dmyDMY") != signs.npos,
            .time = signs.find_first_of("hH") != signs.npos};
  if (signs.find_first_not_of("0# -") != signs.npos) return {.unit = currency_in(code)};
  const auto from_first_zero = std::string_view(signs).substr(std::min(signs.find('0'), signs.size()));
  const auto digits = std::ranges::count_if(from_first_zero, [](char c) { return c == '0' || c == '#'; });
  return {.digits = static_cast<std::uint8_t>(std::min<std::ptrdiff_t>(digits, 30)),
          .unit = currency_in(code)};
}

SheetCell number_cell(std::string_view value, const NumberFormat& format, bool dates_from_1904) {
  SheetCell cell{.text = std::string(value), .kind = SheetCell::Kind::number, .unit = format.unit};
  if (format.date || !all_digits(value) || value.size() > exact_digits) {
    double number = 0;
    const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), number);
    if (error != std::errc{} || end != value.data() + value.size() || !std::isfinite(number))
      return {std::string(value)};
    if (format.date) return {day_of_serial(number, format.time, dates_from_1904)};
    cell.text = decimal_text(number);
  }
  if (cell.text.size() < format.digits && all_digits(cell.text))
    cell.text.insert(0, format.digits - cell.text.size(), '0');
  return cell;
}

std::string unescaped_cell_text(std::string text) {
  constexpr std::size_t size = 7;
  for (auto at = text.find("_x"); at != text.npos && at + size <= text.size(); at = text.find("_x", at + 1)) {
    unsigned code = 0;
    const char* last = text.data() + at + size - 1;
    if (std::from_chars(text.data() + at + 2, last, code, 16).ptr != last || *last != '_') continue;
    std::string character;
    append_utf8(character, code >= 0xD800 && code < 0xE000 ? char32_t{0xFFFD} : char32_t{code});
    text.replace(at, size, character);
  }
  return text;
}
}  // namespace settled
