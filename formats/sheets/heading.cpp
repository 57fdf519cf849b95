#include "formats/sheets/heading.hpp"

#include "domain/written/written_amount.hpp"
#include "formats/file_kind.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/files.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
using Titles = std::vector<std::string>;

std::vector<std::size_t> places_named(const Titles& titles, std::string_view name) {
  std::vector<std::size_t> places;
  const auto words = folded_words(name);
  for (std::size_t i = 0; i < titles.size(); ++i)
    if (titles[i] == name || (!words.empty() && folded_words(titles[i]) == words)) places.push_back(i);
  for (std::size_t i = 0; i < titles.size() && places.empty(); ++i)
    if (column_letters(i) == name && !titles[i].empty()) places.push_back(i);
  return places;
}

/// A title, a letter, "Currency after Amount", or several titles: "Libellé, Motif".
std::vector<std::size_t> chosen_places(const Titles& titles, std::string_view choice) {
  constexpr std::string_view after = " after ", comma = ", ";
  if (auto places = places_named(titles, choice); !places.empty()) return places;
  if (const auto at = choice.find(after); at != choice.npos) {
    const auto before = places_named(titles, choice.substr(at + after.size()));
    for (const std::size_t place : places_named(titles, choice.substr(0, at)))
      if (!before.empty() && place > before.front()) return {place};
    return {};
  }
  const auto at = choice.find(comma);
  if (at == choice.npos) return {};
  auto places = places_named(titles, choice.substr(0, at));
  const auto others = chosen_places(titles, choice.substr(at + comma.size()));
  if (places.empty() || others.empty()) return {};
  for (const std::size_t place : others)
    if (std::ranges::count(places, place) == 0) places.push_back(place);
  return places;
}

/// A person's choices, and those of a known layout that fit these titles and take no column from them.
std::map<std::string, std::string> columns_chosen(const Titles& titles, const TableForm& form,
                                                  const FileChoices& choices) {
  auto chosen = choices.columns;
  const auto* known = form.known_columns ? form.known_columns(titles) : nullptr;
  if (!known) return chosen;
  for (auto [field, choice] : *known) {
    // Of several columns, the layout may lack the last ones.
    while (chosen_places(titles, choice).empty() && choice.rfind(", ") != choice.npos)
      choice.erase(choice.rfind(", "));
    const auto places = chosen_places(titles, choice);
    const auto takes_them = [&](const auto& said) { return chosen_places(titles, said.second) == places; };
    if (choice == "none" || (!places.empty() && std::ranges::none_of(choices.columns, takes_them)))
      chosen.emplace(field, choice);
  }
  return chosen;
}

std::vector<std::size_t> known_places(const std::vector<ReadTitle>& titles, const TableColumn& column) {
  std::vector<std::size_t> strong, weak, net;
  for (std::size_t i = 0; i < titles.size(); ++i) {
    if (titles[i].field == column.field) (titles[i].weak ? weak : strong).push_back(i);
    if (titles[i].field.empty() && titles[i].says_net) net.push_back(i);
  }
  auto places = strong.empty() ? weak : strong;
  // Beside "Net perçu", "Salaire" may be the gross.
  if (column.holds == TableColumn::Holds::amount && places.size() == 1 && !titles[places[0]].says_net)
    places.insert(places.end(), net.begin(), net.end());
  if (!column.decides && column.holds != TableColumn::Holds::name && places.size() > 1) places.resize(1);
  return places;
}

}  // namespace

std::optional<std::size_t> place_of(const TableColumn& column, const Heading& heading,
                                    const TableForm& form) {
  const auto places = [&](std::string_view field) -> const auto& {
    return heading.places[form.place(field)];
  };
  if (!places(column.field).empty()) return places(column.field).front();
  const auto& [first, second] = column.or_else;
  if (first.empty() || places(first).empty() || (!second.empty() && places(second).empty()))
    return std::nullopt;
  return places(first).front();
}

std::optional<std::size_t> place_of(TableColumn::Holds holds, const Heading& heading, const TableForm& form) {
  const auto column = form.place(holds);
  return column < form.columns.size() ? place_of(form.columns[column], heading, form) : std::nullopt;
}

Text column_named(const Heading& heading, std::size_t place) {
  return say_file("titled_column", excerpt(place < heading.titles.size() ? heading.titles[place] : ""),
                  column_letters(place));
}

std::string choice_for(std::size_t place, const Heading& heading) {
  constexpr std::size_t title_bytes_max = 100;
  const std::string& title = heading.titles[place];
  const bool is_plain = !title.empty() && places_named(heading.titles, title).size() == 1 &&
                        title.size() <= title_bytes_max && hidden_in(title).empty() && title != "none" &&
                        title.find(", ") == title.npos;
  return is_plain ? title : column_letters(place);
}

std::size_t Heading::fields_found() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(places, [](const auto& one) { return !one.empty(); }));
}

bool Heading::is_read(std::size_t column_of_sheet) const {
  return std::ranges::any_of(places,
                             [&](const auto& some) { return std::ranges::count(some, column_of_sheet) > 0; });
}

Titles titles_in(const SheetRow& row) {
  Titles titles;
  for (const SheetCell& cell : row.cells)
    titles.push_back(with_plain_blanks(without_outer_blanks(cell.text)));
  return titles;
}

Heading heading_of(Titles titles, const TableForm& form, const FileChoices& choices) {
  Heading heading{.titles = std::move(titles)};
  heading.places.resize(form.columns.size());
  std::vector<ReadTitle> read;
  for (const std::string& title : heading.titles) read.push_back(read_title(title, form));
  heading.chosen = columns_chosen(heading.titles, form, choices);
  for (const auto& [field, choice] : heading.chosen) {
    auto& places = heading.places.at(form.place(field));
    if (choice != "none") places = chosen_places(heading.titles, choice);
    for (const std::size_t place : places) read[place] = {.unit = read[place].unit};
  }
  for (std::size_t i = 0; i < form.columns.size(); ++i)
    if (!heading.chosen.contains(std::string(form.columns[i].field)))
      heading.places[i] = known_places(read, form.columns[i]);
  const auto amount = place_of(TableColumn::Holds::amount, heading, form);
  if (!amount) return heading;
  heading.unit = read[*amount].unit;
  // Some exports put a currency after each figure.
  if (const auto currency = form.place(TableColumn::Holds::currency);
      currency < form.columns.size() && std::ranges::count(heading.places[currency], *amount + 1) > 0)
    heading.places[currency] = {*amount + 1};
  return heading;
}

bool is_complete(const Heading& heading, const TableForm& form) {
  return std::ranges::all_of(form.columns, [&](const TableColumn& column) {
    const auto place = place_of(column, heading, form);
    // A column that is chosen by its letter would make a payment the title row.
    return !column.required || (place && !written_amount(heading.titles[*place]));
  });
}

std::optional<Refusal> hides_rows(const SheetRow& row, const Sheet& sheet, const Heading& heading) {
  if (!row.spans_lines) return std::nullopt;
  const auto has_a_row = [&](const SheetCell& cell) {
    const auto delimiters = static_cast<std::size_t>(std::ranges::count(cell.text, sheet.delimiter));
    return cell.text.find_first_of("\r\n") != cell.text.npos && delimiters + 1 >= heading.titles.size() &&
           !cell.text.starts_with('{');  // JSON
  };
  if (row.cells.size() == heading.titles.size() && std::ranges::none_of(row.cells, has_a_row))
    return std::nullopt;
  return file_refusal(say_bulk("bulk_rows_in_quotes", row.number), say_bulk("bulk_close_quote"));
}

}  // namespace settled
