#include "formats/lists/list_readers.hpp"

#include "domain/rules/screening.hpp"
#include "formats/file_kind.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
void ListBuilder::refuse(Text why, Text remedy) {
  if (!refusal_) refusal_ = file_refusal(std::move(why), std::move(remedy));
}

void ListBuilder::add(ListEntry entry, std::size_t line) {
  const Text remedy = say_compliance("list_mend");
  const auto tidy = [&](std::string& text) {
    if (!valid_utf8(text) || text.find('\0') != text.npos)
      return refuse(say_compliance("list_bad_row", line), remedy);
    text = std::string(trimmed(with_plain_blanks(text)));
  };
  const auto tidy_name = [&](std::string& name) {
    tidy(name);
    if (!is_refused() && character_count(name) > listed_name_max)
      refuse(say_compliance("list_long_name", line, character_count(name), listed_name_max), remedy);
  };
  tidy_name(entry.name);
  tidy_name(entry.reference);
  tidy(entry.note);
  for (auto* aliases : {&entry.aliases, &entry.weak_aliases}) {
    std::ranges::for_each(*aliases, tidy_name);
    std::erase(*aliases, "");
  }
  if (words_of_name(entry.name).empty()) refuse(say_compliance("list_no_name", line), remedy);
  if (entry.names() > entry_names_max)
    refuse(say_compliance("list_many_aliases", line, entry_names_max), remedy);
  names_ += entry.names();
  if (names_ > list_names_max)
    refuse(say_compliance("list_many_names", list_names_max), say_compliance("list_split"));
  if (entry.reference.empty()) entry.reference = entry.name;
  std::erase(entry.born, "");
  if (!is_refused()) list.entries.push_back(std::move(entry));
}

Result<ListFile> ListBuilder::finish() {
  if (list.entries.empty()) refuse(say_compliance("list_empty"), say_compliance("list_whole_file"));
  if (refusal_) return *refusal_;
  put_in_order(list.entries);
  return std::move(list);
}

std::vector<std::string> parts_between(std::string_view text, std::string_view separators) {
  std::vector<std::string> parts;
  for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
    end = std::min(text.find_first_of(separators, at), text.size());
    if (const auto part = trimmed(text.substr(at, end - at)); !part.empty()) parts.emplace_back(part);
  }
  return parts;
}

std::string international_number(std::string_view text) {
  constexpr std::size_t digits_min = 8, digits_max = 15;
  std::string digits(text);
  if (const auto trunk_zero = digits.find("(0)"); trunk_zero != digits.npos) digits.erase(trunk_zero, 3);
  if (digits.find_first_not_of("0123456789+-.() ") != digits.npos) return {};
  std::erase_if(digits, [](char c) { return c < '0' || c > '9'; });
  if (digits.starts_with("00")) digits.erase(0, 2);
  return digits.size() < digits_min || digits.size() > digits_max || digits[0] == '0' ? "" : '+' + digits;
}

std::string years_in(std::string_view text, int margin) {
  std::vector<int> years;
  for (const auto& word : folded_words(text))
    if (word.size() == 4 && all_digits(word) && word >= "1800" && word < "2200")
      years.push_back(std::stoi(word));
  if (years.empty()) return {};
  const auto first = std::to_string(std::ranges::min(years) - margin),
             last = std::to_string(std::ranges::max(years) + margin);
  return first == last ? first : first + '/' + last;
}

}  // namespace settled
