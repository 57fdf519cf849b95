#include "formats/sheets/titles.hpp"

#include "domain/written/written_amount.hpp"
#include "domain/written/written_date.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::size_t title_bytes_max = 200;

/// "partyIdType" as "party Id Type".
std::string humps_apart(std::string_view title) {
  std::string apart;
  for (const char c : title) {
    if (c >= 'A' && c <= 'Z' && !apart.empty() && apart.back() >= 'a' && apart.back() <= 'z') apart += ' ';
    apart += c;
  }
  return apart;
}

/// Takes a currency out of the title: "Montant (F CFA)", "amount_xof". The longest one counts.
std::string take_unit(std::string& title) {
  constexpr std::string_view gaps = " ()[]_/,:-";
  std::vector<std::pair<std::size_t, std::size_t>> words;  // from, to
  for (auto at = title.find_first_not_of(gaps); at != title.npos; at = title.find_first_not_of(gaps, at)) {
    const auto end = std::min(title.find_first_of(gaps, at), title.size());
    words.emplace_back(at, end);
    at = end;
  }
  for (const std::size_t more : {1U, 0U})
    for (std::size_t i = 0; i + more < words.size() && words.size() > more + 1; ++i) {
      const auto from = words[i].first, size = words[i + more].second - from;
      auto unit = title.substr(from, size);
      if (!is_currency_word(unit)) continue;
      title.erase(from, size);
      return unit;
    }
  return {};
}

bool says_nothing(const std::string& word) {
  const bool year = word.size() == 4 && word.starts_with("20") && all_digits(word);
  return listed_in("d de des du en et and in l la le of s the", word) || year || month_named(word);
}

bool fits(const Title& title, const std::vector<std::string>& words) {
  return any_listed(title.says, words) && (title.and_says.empty() || any_listed(title.and_says, words)) &&
         std::ranges::all_of(words, [&](const std::string& word) {
           return listed_in(title.says, word) || listed_in(title.and_says, word) ||
                  listed_in(title.with, word) || says_nothing(word);
         });
}
}  // namespace

bool listed_in(std::string_view list, std::string_view word) {
  for (auto at = list.find(word); at != list.npos; at = list.find(word, at + 1))
    if ((at == 0 || list[at - 1] == ' ') &&
        (at + word.size() == list.size() || list[at + word.size()] == ' '))
      return true;
  return false;
}
bool any_listed(std::string_view list, const std::vector<std::string>& words) {
  return std::ranges::any_of(words, [&](const std::string& word) { return listed_in(list, word); });
}

bool says_scale(std::string_view cell) {
  if (cell.size() > title_bytes_max) return false;
  const auto words = folded_words(cell);
  const auto names_a_unit = [](const std::string& word, const std::string& next) {
    return (listed_in("en in", word) &&
            listed_in("millier million millions thousand centimes cents pesewas kobo k", next)) ||
           (word == "x" && next == "1000");
  };
  const bool has_1000 =
      any_listed("1000", words) || (words.size() > 2 && words[1] == "1" && words[2] == "000");
  if (has_1000 && listed_in("unit unite units unites x", words.front())) return true;
  const auto zeros = cell.find("000");
  const bool has_only_zeros =
      zeros != cell.npos && zeros > 0 && cell.find_first_of("123456789") == cell.npos &&
      std::ranges::count(cell, '0') == 3 && cell[zeros - 1] != '.' && cell[zeros - 1] != ',';
  return any_listed("milliers thousands kcfa kfcfa kxof kxaf x1000", words) || has_only_zeros ||
         std::ranges::adjacent_find(words, names_a_unit) != words.end();
}

std::string unit_in_heading(std::string_view cell) {
  if (cell.size() > title_bytes_max) return {};
  auto rest = with_plain_blanks(cell);
  const auto unit = take_unit(rest);
  // "F" and "all" are currencies only beside an amount, and a heading with two currencies gives none.
  if (unit.empty() || listed_in("F f ALL All all", unit) || !take_unit(rest).empty()) return {};
  auto before = std::string(cell.substr(0, cell.rfind(unit)));
  const auto words = folded_words(before);
  const bool is_announced = before.ends_with('(') ||
                            (!words.empty() && listed_in("en in us devise monnaie currency", words.back()));
  return is_announced ? unit : "";
}

std::size_t TableForm::place(std::string_view field) const {
  return static_cast<std::size_t>(std::ranges::find(columns, field, &TableColumn::field) - columns.begin());
}
std::size_t TableForm::place(TableColumn::Holds holds) const {
  return static_cast<std::size_t>(std::ranges::find(columns, holds, &TableColumn::holds) - columns.begin());
}

ReadTitle read_title(std::string_view title, const TableForm& form) {
  if (title.size() > title_bytes_max) return {};
  auto rest = with_plain_blanks(title);
  ReadTitle read{.unit = take_unit(rest)};
  const auto words = folded_words(rest), humps = folded_words(humps_apart(rest));
  const auto known = std::ranges::find_if(
      form.titles, [&](const Title& one) { return fits(one, words) || fits(one, humps); });
  if (known != form.titles.end()) {
    read.field = known->field;
    read.weak = known->weak;
  }
  read.says_net = any_listed("net nette", humps) && !any_listed("imposable taxable", humps);
  read.remark = any_listed(
      "note notes comment comments commentaire remarque remarks observation observations fonction poste "
      "service "
      "department position telco network operator operateur status statut etat signature",
      humps);
  return read;
}
}  // namespace settled
