#include "domain/written/written_amount.hpp"

#include "text/catalogue/files.hpp"
#include "text/catalogue/general.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
constexpr std::array<std::string_view, 3> decimal_signs{"", "point", "comma"};
/// A longer text is not looked at.
constexpr std::size_t amount_bytes_max = 80;

struct CurrencyWord {
  std::string_view word;  // as `currency_key` makes it
  std::string_view codes;
};
constexpr auto currency_words = std::to_array<CurrencyWord>({
    {"FCFA", "XOF XAF"},
    {"CFA", "XOF XAF"},
    {"CFAF", "XOF XAF"},
    {"FRANCCFA", "XOF XAF"},
    {"FRANCSCFA", "XOF XAF"},
    {"FRANCS", "XOF XAF GNF"},
    {"FRS", "XOF XAF GNF"},
    {"F", "XOF XAF GNF"},
    {"FG", "GNF"},
    {"GH₵", "GHS"},
    {"GH¢", "GHS"},
    {"₵", "GHS"},
    {"GHC", "GHS"},
    {"CEDI", "GHS"},
    {"CEDIS", "GHS"},
    {"₦", "NGN"},
    {"NAIRA", "NGN"},
    {"€", "EUR"},
    {"EURO", "EUR"},
    {"EUROS", "EUR"},
    {"$", "USD"},
    {"US$", "USD"},
    {"DOLLARS", "USD LRD"},
    {"£", "GBP"},
});

/// "F. cfa" as "FCFA".
std::string currency_key(std::string_view word) {
  std::string key;
  for (const char c : with_plain_blanks(word))
    if (c != ' ' && c != '.') key += c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  return key;
}

/// True for "1,250,000" with the sign ','.
bool in_groups_of_three(std::string_view text, char sign) {
  const auto first = text.find(sign);
  if (first > 3 || text[0] == '0' || !all_digits(text.substr(0, first))) return false;
  for (text.remove_prefix(first); !text.empty(); text.remove_prefix(4))
    if (text.size() < 4 || text[0] != sign || !all_digits(text.substr(1, 3))) return false;
  return true;
}

/// REQUIRES: `text` begins and ends with a digit.
std::optional<WrittenAmount> read_digits(std::string_view text) {
  WrittenAmount amount;
  const auto last = text.find_last_of(".,");
  const bool has_decimals = last != text.npos && text.find(text[last]) == last;
  const auto whole = has_decimals ? text.substr(0, last) : text;
  const auto fraction = has_decimals ? text.substr(last + 1) : std::string_view();
  if (has_decimals && !all_digits(fraction)) return std::nullopt;
  amount.number = whole;
  if (const auto at = whole.find_first_not_of(ten_digits); at != whole.npos) {
    const char sign = whole[at];
    if (std::string_view(" '.,").find(sign) == text.npos || !in_groups_of_three(whole, sign))
      return std::nullopt;
    std::erase(amount.number, sign);
    if (sign == '.' || sign == ',') amount.groups = sign;
  }
  if (!has_decimals) return amount;
  amount.number.append(1, '.').append(fraction);
  // People also write "1 500,000" and "1500,000" for one and a half million. Programs write "1500.000".
  const bool of_a_program = text[last] == '.' && whole.size() > 3 && all_digits(whole);
  if (fraction.size() != 3 || amount.groups != 0 || whole == "0")
    amount.decimal = text[last];
  else if (!of_a_program)
    amount.open = text[last];
  return amount;
}

Refusal no_amount(std::string_view text, Currency currency) {
  if (shortened_number(text))
    return {Errc::invalid_value, "", say("amount_shortened", excerpt(text)), say("number_format")};
  return {Errc::invalid_value, "", say_file("no_amount", excerpt(text)),
          currency.exponent() == 0 ? say_file("whole_amount_form") : say("amount_form")};
}

Refusal two_meanings(std::string_view text, const WrittenAmount& amount, Currency currency) {
  const auto thousands = amount.decided(amount.open == '.' ? DecimalSign::comma : DecimalSign::point);
  const auto decimal = amount.decided(amount.open == '.' ? DecimalSign::point : DecimalSign::comma);
  return {amount.open == '.' ? Errc::amount_decimals : Errc::invalid_value, "",
          say_file("amount_two_meanings", excerpt(text), thousands.value_or(""), decimal.value_or("")),
          currency.exponent() == 0
              ? say_file("without_thousands", thousands.value_or(""))
              : say_file("without_thousands_or", thousands.value_or(""), decimal.value_or(""))};
}
}  // namespace

std::string_view to_string(DecimalSign sign) { return decimal_signs.at(static_cast<std::size_t>(sign)); }
std::optional<DecimalSign> decimal_sign_from(std::string_view text) {
  return named<DecimalSign>(decimal_signs, text);
}

std::optional<std::string> WrittenAmount::decided(DecimalSign sign) const {
  if (open != 0 && sign == DecimalSign::unknown) return std::nullopt;
  std::string text = number;
  if (open != 0 && (open == '.') != (sign == DecimalSign::point)) std::erase(text, '.');
  if (text.find('.') == text.npos) return text;
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}

std::optional<WrittenAmount> written_amount(std::string_view text) {
  if (all_digits(text)) return WrittenAmount{.number = std::string(text), .unit = {}};
  if (text.size() > amount_bytes_max) return std::nullopt;
  auto plain = with_plain_blanks(text);
  constexpr std::string_view curly_apostrophe = "\u2019";
  for (auto at = plain.find(curly_apostrophe); at != plain.npos; at = plain.find(curly_apostrophe))
    plain.replace(at, curly_apostrophe.size(), "'");
  const std::string_view all = plain;
  const auto first = all.find_first_of(ten_digits), last = all.find_last_of(ten_digits);
  if (first == all.npos) return std::nullopt;
  const auto before = trimmed(all.substr(0, first)), after = trimmed(all.substr(last + 1));
  // Nigerian exports have no sign for the naira.
  const auto unit = before.empty() ? after : before == "N" ? std::string_view("₦") : before;
  // "GHS .50" is not 50 cedis.
  if ((!before.empty() && !after.empty()) || before.ends_with('.') || after.starts_with('.'))
    return std::nullopt;
  if (!unit.empty() && !is_currency_word(unit)) return std::nullopt;
  auto amount = read_digits(all.substr(first, last + 1 - first));
  if (amount) amount->unit = unit;
  return amount;
}

Result<Money> positive_amount(std::string_view text, Currency currency, DecimalSign sign) {
  const auto amount = written_amount(text);
  if (!amount) return no_amount(text, currency);
  if (!amount->unit.empty() && !can_mean(amount->unit, currency))
    return Refusal{Errc::currency_mismatch, "", say_file("other_currency", excerpt(text), currency.code()),
                   verbatim(std::string(currency.code()))};
  // "1.500" is how one and a half dinars are written.
  if (sign == DecimalSign::unknown && amount->open == '.' && currency.exponent() >= 3)
    sign = DecimalSign::point;
  const auto number = amount->open == 0 ? amount->number : amount->decided(sign);
  if (!number) return two_meanings(text, *amount, currency);
  const auto minor = parse_amount(*number, currency);
  if (!minor) return minor.refusal();
  if (*minor == 0)
    return Refusal{Errc::amount_not_positive, "", say("amount_zero", format_for_people(1, currency)),
                   say("more_than_zero")};
  return Money{*minor, currency};
}

Result<Money> amount_in_cell(std::string_view text, Currency currency, DecimalSign sign,
                             std::string_view unit) {
  if (!unit.empty() && !can_mean(unit, currency))
    return Refusal{Errc::currency_mismatch, "", say_file("column_currency", excerpt(unit), currency.code()),
                   verbatim(std::string(currency.code()))};
  auto money = positive_amount(text, currency, sign);
  if (!money && sign == DecimalSign::point && money.refusal().code == Errc::amount_decimals)
    money.refusal().allowed = say_file("round_formula", money.refusal().allowed, currency.exponent());
  if (money || sign != DecimalSign::unknown) return money;
  if (const char open = written_amount(text).value_or(WrittenAmount{}).open; open != 0)
    money.refusal().allowed =
        say_file("or_choose_decimal", money.refusal().allowed, open == ',' ? "point" : "comma");
  return money;
}

bool shortened_number(std::string_view text) {
  text = without_outer_blanks(text);
  const auto e = text.find_first_of("eE");
  if (e == text.npos || e == 0) return false;
  auto exponent = text.substr(e + 1);
  if (exponent.starts_with('+') || exponent.starts_with('-')) exponent.remove_prefix(1);
  return all_digits(exponent) && text.substr(0, e).find_first_not_of("0123456789.,") == text.npos;
}

bool is_currency_word(std::string_view word) {
  const auto key = currency_key(word);
  return std::ranges::find(currency_words, key, &CurrencyWord::word) != currency_words.end() ||
         (key.size() == 3 && currency_from(key));
}

bool can_mean(std::string_view word, Currency currency) {
  if (word == currency.code()) return true;
  const auto key = currency_key(word);
  const auto* const known = std::ranges::find(currency_words, key, &CurrencyWord::word);
  return known == currency_words.end() ? key == currency.code()
                                       : known->codes.find(currency.code()) != key.npos;
}
}  // namespace settled
