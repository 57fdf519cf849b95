#include "formats/lists/list_cells.hpp"

#include "domain/bank.hpp"
#include "domain/beneficiaries/bank_account.hpp"
#include "domain/written/written_date.hpp"
#include "domain/written/written_phone.hpp"
#include "formats/lists/list_readers.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

namespace settled {
namespace {
bool is_one_word(const std::string& name) { return name.find(' ') == name.npos; }

/// Puts commas in place of what else stands between the items of a sentence: "a) X b) Y", "X or Y".
std::string with_commas(std::string_view text) {
  std::string items;
  for (const auto& word : parts_between(text, " ")) {
    const bool counts = word.ends_with(')') && word.size() == (word.starts_with('(') ? 3U : 2U);
    items += counts || listed_in("alias aka a.k.a. dit et ou and or - /", word) ? "," : word + ' ';
  }
  return items;
}

std::vector<std::string> numbers_meant(const std::string& text) {
  std::vector<std::string> all;
  for (const NumberPlan& plan : known_number_plans())
    if (const auto phone = phone_from(text, known_number_plans(), {plan.code})) all.push_back(phone->text());
  if (auto number = international_number(text); all.empty() && !number.empty())
    all.push_back(std::move(number));
  return all;
}
}  // namespace

bool read_births(std::string_view cell, std::vector<std::string>& born) {
  for (const auto& one : parts_between(cell, ";|\n")) {
    const auto years = years_in(one);
    if (years.empty()) return false;
    const auto day = written_date(one);
    if (day.day_first.empty() && day.month_first.empty())
      born.push_back(years);
    else
      born.insert(born.end(), {day.day_first, day.month_first});
  }
  return true;
}

std::vector<std::string> aliases_in(std::string_view cell) {
  std::vector<std::string> all;
  for (const auto& whole : parts_between(cell, ";|\n")) {
    const auto parts = parts_between(with_commas(whole), ",/");
    if (parts.size() < 2 || character_count(whole) <= listed_name_max) all.push_back(whole);
    for (std::size_t i = 0; parts.size() > 1 && i < parts.size(); ++i) {
      all.push_back(parts[i]);
      if (i > 0 && parts.size() > 2 && (is_one_word(parts[i - 1]) || is_one_word(parts[i])))
        all.push_back(parts[i - 1] + ' ' + parts[i]);
    }
  }
  return all;
}

std::vector<std::string> aliases_in_note(std::string_view note) {
  std::string items;
  bool follows_alias = false;
  for (const auto& word : parts_between(note, " :\n\"")) {
    const auto folded = folded_words(word);
    const bool is_alias =
        any_listed("alias aka dit dite", folded) || folded == std::vector<std::string>{"a", "k", "a"};
    if (follows_alias) items += is_alias ? ", " : word + ' ';
    follows_alias = is_alias || (follows_alias && word.find_first_of(".;()") == word.npos);
  }
  auto all = parts_between(with_commas(items), ",/.;()");
  // A single word, or a small first letter, is prose: "alias inconnu", "alias non connu".
  std::erase_if(all, [](const std::string& name) {
    return is_one_word(name) || (name[0] >= 'a' && name[0] <= 'z') || character_count(name) > listed_name_max;
  });
  return all;
}

bool read_phones(std::string_view cell, std::vector<std::string>& aliases) {
  bool is_read = true;
  for (const auto& part : parts_between(with_commas(with_plain_blanks(cell)), ";|,/\n")) {
    const auto first = part.find_first_of("0123456789+("), last = part.find_last_of(ten_digits);
    if (last == part.npos) continue;
    auto numbers = numbers_meant(part.substr(first, last + 1 - first));
    if (numbers.empty())
      for (const auto& word : parts_between(part, " "))
        std::ranges::move(numbers_meant(word), std::back_inserter(numbers));
    is_read = is_read && !numbers.empty();
    std::ranges::move(numbers, std::back_inserter(aliases));
  }
  return is_read;
}

bool read_bics(std::string_view cell, std::vector<std::string>& aliases) {
  const auto before = aliases.size();
  for (const auto& part : parts_between(with_commas(cell), ";|,/\n"))
    if (auto bic = bic_from(compact_number(part))) aliases.push_back(std::move(*bic));
  return aliases.size() > before || folded_words(cell).empty();
}

std::vector<std::string> other_forms_of(const ListEntry& entry) {
  std::vector<std::string> forms(1);
  for (const auto& word : folded_words(entry.name))
    if (listed_in("alias aka dit dite", word))
      forms.emplace_back();
    else
      forms.back() += word + ' ';
  if (forms.size() == 1) forms.clear();
  auto names = entry.aliases;
  // Beside a surname, "other names" are the given ones.
  if (is_one_word(entry.name))
    for (const auto& other : names) forms.push_back(other + ' ' + entry.name);
  names.push_back(entry.name);
  for (const auto& name : names) {
    if (name.find_first_of(ten_digits) == name.npos) continue;
    const auto number = compact_number(name);
    if (const auto iban = iban_from(number)) forms.push_back(iban->text);
    if (number.starts_with("00") && all_digits(number)) forms.push_back('+' + number.substr(2));
  }
  return forms;
}

}  // namespace settled
