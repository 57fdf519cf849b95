#include "text/card_numbers.hpp"

#include "text/json/json_rewrite.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <vector>

namespace settled {
namespace {
/// By the first four digits.
struct CardIssuer {
  int first, last;
  std::size_t shortest, longest;
};
constexpr auto card_issuers = std::to_array<CardIssuer>({
    {2221, 2720, 16, 16},  // Mastercard
    {3000, 3059, 14, 14},  // Diners
    {3400, 3499, 15, 15},  // American Express
    {3528, 3589, 16, 19},  // JCB
    {3600, 3699, 14, 14},  // Diners
    {3700, 3799, 15, 15},  // American Express
    {3800, 3999, 14, 14},  // Diners
    {4000, 4999, 16, 16},  // Visa
    {4000, 4999, 19, 19},
    {5060, 5079, 16, 19},  // Verve
    {5100, 5599, 16, 16},  // Mastercard
    {6011, 6011, 16, 19},  // Discover
    {6200, 6299, 16, 19},  // UnionPay
    {6440, 6599, 16, 19},  // Discover, Verve
});
constexpr std::size_t card_digits_min = 14, card_digits_max = 19;

bool is_decimal(char c) { return c >= '0' && c <= '9'; }
bool is_capital(char c) { return c >= 'A' && c <= 'Z'; }
bool is_latin(char c) { return is_capital(c) || (c >= 'a' && c <= 'z'); }
bool is_in_id(char c) { return is_decimal(c) || is_latin(c) || c == '_'; }

bool may_have_a_card(std::string_view text) {
  return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), is_decimal)) >= card_digits_min;
}

bool is_card(const std::string& digits) {
  if (digits.size() < card_digits_min) return false;
  int sum = 0;
  for (std::size_t i = 0; i < digits.size(); ++i) {
    const int weighted = (digits[digits.size() - 1 - i] - '0') * (i % 2 == 0 ? 1 : 2);
    sum += weighted / 10 + weighted % 10;
  }
  const int prefix = std::stoi(digits.substr(0, 4));
  return sum % 10 == 0 && std::any_of(card_issuers.begin(), card_issuers.end(), [&](const CardIssuer& one) {
           return prefix >= one.first && prefix <= one.last && digits.size() >= one.shortest &&
                  digits.size() <= one.longest;
         });
}

/// In small letters: "creditorAccount no." has three.
std::vector<std::string> latin_words(std::string_view written) {
  std::string text(written);
  for (const auto& [accented, plain] : {std::pair("é", "e"), {"É", "E"}})
    for (auto at = text.find(accented); at != std::string::npos; at = text.find(accented, at))
      text.replace(at, 2, plain);
  std::vector<std::string> words;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (!is_latin(text[i])) continue;
    if (i == 0 || !is_latin(text[i - 1]) || (is_capital(text[i]) && !is_capital(text[i - 1])))
      words.emplace_back();
    words.back() += static_cast<char>(std::tolower(text[i]));
  }
  return words;
}

bool is_listed(const std::string& word, std::initializer_list<std::string_view> list) {
  return std::find(list.begin(), list.end(), word) != list.end();
}

bool is_word_for_id(const std::string& word) {
  return is_listed(
      word, {"account", "accounts", "acct", "compte", "cpte", "iban", "bban", "rib", "id", "ids", "ref",
             "reference", "invoice", "facture", "device", "imei", "msisdn", "phone", "amount"});
}

/// `before` is the text up to a number.
bool announces_an_id(std::string_view before) {
  before.remove_prefix(before.find_last_of("0123456789") + 1);
  auto words = latin_words(before);
  if (!words.empty() && is_listed(words.back(), {"n", "no", "nr", "number", "numero"})) words.pop_back();
  return !words.empty() && is_word_for_id(words.back());
}

std::size_t end_of_group(std::string_view text, std::size_t at) {
  while (at < text.size() && is_in_id(text[at])) ++at;
  return at;
}

/// The end of the word at `at`, with the parts behind its hyphens. An IBAN goes on over its groups of four.
std::size_t end_of_id(std::string_view text, std::size_t at) {
  auto end = end_of_group(text, at);
  const bool iban = end - at == 4 && is_latin(text[at]) && is_latin(text[at + 1]) &&
                    is_decimal(text[at + 2]) && is_decimal(text[at + 3]);
  while (end + 1 < text.size() && is_in_id(text[end + 1])) {
    const auto next = end_of_group(text, end + 1);
    if (text[end] != '-' && !(iban && text[end] == ' ' && next - end <= 5)) break;
    end = next;
  }
  return end;
}

/// The end of the card number that begins at `at`, in one piece or in groups; `at` if there is none.
std::size_t end_of_card(std::string_view text, std::size_t at) {
  std::string digits;
  for (auto from = at; digits.size() < card_digits_max;) {
    const auto end = end_of_group(text, from);
    const auto group = text.substr(from, end - from);
    if (group.size() < 2 || !std::all_of(group.begin(), group.end(), is_decimal)) break;
    const bool goes_on = end + 1 < text.size() && is_in_id(text[end + 1]);
    if (is_card(digits.append(group)) && !(goes_on && text[end] == '-')) return end;
    if (!goes_on || (text[end] != ' ' && text[end] != '-') || group.size() < 4 ||
        (from == at && group.size() > 4))
      break;
    from = end + 1;
  }
  return at;
}

/// PCI DSS allows the first six and the last four digits.
void mask_middle(std::string::iterator first, std::string::iterator last) {
  const auto count = std::count_if(first, last, is_decimal);
  for (std::ptrdiff_t seen = 0; first != last; ++first)
    if (is_decimal(*first) && ++seen > 6 && seen <= count - 4) *first = '*';
}
}  // namespace

bool names_an_id(std::string_view name) {
  const auto words = latin_words(name);
  const auto is_word_for_card = [](const std::string& word) {
    return is_listed(word, {"card", "carte", "pan"});
  };
  return std::any_of(words.begin(), words.end(), is_word_for_id) &&
         std::none_of(words.begin(), words.end(), is_word_for_card);
}

std::string without_card_numbers(std::string text) {
  if (!may_have_a_card(text)) return text;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (!is_in_id(text[at])) continue;
    const auto end = end_of_card(text, at);
    if (end != at && !announces_an_id(std::string_view(text).substr(0, at)))
      mask_middle(text.begin() + static_cast<std::ptrdiff_t>(at),
                  text.begin() + static_cast<std::ptrdiff_t>(end));
    at = end != at ? end : end_of_id(text, at);
  }
  return text;
}

std::string json_without_card_numbers(std::string json) {
  if (!may_have_a_card(json)) return json;
  bool found = false;
  auto masked = rewritten_json(json, [&](std::string_view name, std::string& value) {
    auto without = without_card_numbers(value);
    if (without == value || names_an_id(name)) return;
    value = std::move(without);
    found = true;
  });
  if (found && masked) return std::move(*masked);
  return json;
}
}  // namespace settled
