#include "formats/sheets/heading.hpp"

#include "formats/file_kind.hpp"
#include "formats/sheets/workbook.hpp"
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

bool has_digit(std::string_view text) { return text.find_first_of(ten_digits) != text.npos; }

/// "Nom, Prénom"; long lists are cut.
std::string list_of(const Titles& names) {
  constexpr std::size_t shown_max = 30;
  std::string list;
  for (std::size_t i = 0; i < std::min(names.size(), shown_max); ++i)
    if (!names[i].empty()) list += (list.empty() ? "" : ", ") + excerpt(names[i]);
  return names.size() > shown_max ? list + " …" : list;
}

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
  for (const auto& [field, choice] : *known) {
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

/// Titles in two rows. A title above also stands above the next columns, if it is merged with them.
Titles stacked(const Titles& above, const Titles& below, const TableForm& form) {
  Titles titles(std::max(above.size(), below.size()));
  std::string group;
  for (std::size_t i = 0; i < titles.size(); ++i) {
    const auto top = i < above.size() ? above[i] : "", bottom = i < below.size() ? below[i] : "";
    if (!top.empty() || bottom.empty()) group = top;
    titles[i] = bottom.empty() ? top : std::string(trimmed(std::string(group).append(" ").append(bottom)));
    const auto alone = read_title(bottom, form);
    if (read_title(titles[i], form).field.empty() && !alone.field.empty() && !alone.weak) titles[i] = bottom;
  }
  return titles;
}

/// The sheet's column for this field, or for the first one that stands for it.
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

/// Nothing also if the form has no such column.
std::optional<std::size_t> place_of(TableColumn::Holds holds, const Heading& heading, const TableForm& form) {
  const auto column = form.place(holds);
  return column < form.columns.size() ? place_of(form.columns[column], heading, form) : std::nullopt;
}

/// True for a row below the titles that goes on with them: "Brut" and "Net" below "Salaire", or "(FCFA)".
bool continues(const Heading& heading, const Titles& row, const TableForm& form) {
  const auto at = [&](TableColumn::Holds holds) {
    const auto place = place_of(holds, heading, form).value_or(row.size());
    return place < row.size() ? row[place] : "";
  };
  const auto amount = at(TableColumn::Holds::amount);
  const bool scale = amount.find("000") != amount.npos && !written_amount(amount);  // "x 1000"
  return at(TableColumn::Holds::payee).empty() && !amount.empty() &&
         std::ranges::none_of(
             row, [&](const std::string& cell) { return has_digit(cell) && !(scale && cell == amount); });
}

struct Search {
  Heading heading;        // the complete one, or the one that comes nearest
  bool complete = false;  // all required fields have a column
  bool has_rows = false;  // below it
  std::optional<Refusal> refusal = {};
};

Search search(const Sheet& sheet, const TableForm& form, const FileChoices& choices) {
  Search found;
  const auto rows = sheet.rows();
  const auto take = [&](Titles titles, std::size_t row, bool in_any_case) {
    auto heading = heading_of(std::move(titles), form, choices);
    heading.last_row = row;
    const bool complete = is_complete(heading, form);
    const auto rank = [](const Heading& one) { return std::pair(one.fields_found(), one.titles.size()); };
    if (!in_any_case && !complete && found.heading.last_row != 0 && rank(heading) <= rank(found.heading))
      return;
    found.heading = std::move(heading);
    found.complete = complete;
  };
  Titles above;
  for (std::size_t seen = 0; seen <= rows_above_titles_max;) {
    const auto row = rows->next();
    if (!row) break;
    auto titles = titles_in(*row);
    if (row->problem.empty() && std::ranges::all_of(titles, &std::string::empty)) continue;
    ++seen;
    if (found.complete) {
      found.has_rows = true;
      if (continues(found.heading, titles, form))
        take(stacked(found.heading.titles, titles, form), row->number, true);
      return found;
    }
    take(titles, row->number, false);
    if (!found.complete && !above.empty() && std::ranges::none_of(titles, has_digit))
      if (auto both = stacked(above, titles, form); is_complete(heading_of(both, form, choices), form))
        take(std::move(both), row->number, true);
    above = std::move(titles);
  }
  found.refusal = rows->refusal();
  return found;
}

Refusal ask_for_column(std::string_view field, Text why) {
  return {Errc::file_refused, std::string(field) + "_column", std::move(why),
          say_file("choose_column", field)};
}

Refusal why_incomplete(const Search& found, const TableForm& form) {
  const Heading& heading = found.heading;
  Titles required;
  for (const TableColumn& column : form.columns)
    if (column.required) required.emplace_back(column.field);
  if (found.refusal) return *found.refusal;
  if (heading.last_row == 0)
    return file_refusal(say_file("file_empty"), say_file("title_row", list_of(required)));
  const auto missing = std::ranges::find_if(required, [&](const std::string& field) {
    return !place_of(form.columns[form.place(field)], heading, form);
  });
  const bool numbers =
      std::ranges::any_of(heading.titles, [](const auto& title) { return !!written_amount(title); });
  if (missing == required.end() || (heading.fields_found() == 0 && numbers))
    return file_refusal(say_file("no_titles", heading.last_row, list_of(heading.titles)),
                        say_file("title_row", list_of(required)));
  return ask_for_column(*missing,
                        say_file("column_missing", *missing, heading.last_row, list_of(heading.titles)));
}

std::optional<Refusal> check_columns(const Heading& heading, const TableForm& form,
                                     const FileChoices& choices) {
  for (const auto& [field, choice] : choices.columns)
    if (choice != "none" && heading.places.at(form.place(field)).empty())
      return ask_for_column(field, say_file("no_such_column", excerpt(choice), list_of(heading.titles)));
  for (std::size_t i = 0; i < form.columns.size(); ++i) {
    const auto& places = heading.places[i];
    const auto named = [&](std::size_t n) {
      return say_file("titled_column", excerpt(heading.titles[places[n]]), column_letters(places[n]));
    };
    if (places.size() > 1 && form.columns[i].holds != TableColumn::Holds::name)
      return ask_for_column(form.columns[i].field,
                            say_file("columns_compete", named(0), named(1), form.columns[i].field));
  }
  return std::nullopt;
}

Refusal ask_for_sheet(Text why) {
  return {Errc::file_refused, "sheet", std::move(why), say_file("choose_sheet")};
}

Result<std::vector<Sheet>> sheets_of(const FileBytes& content, const FileChoices& choices) {
  const auto kind = kind_of_file(content);
  if (!kind) return kind.refusal();
  if (*kind == FileKind::xml) return file_refusal(say_file("other_format", "XML"), say_file("save_as_xlsx"));
  if (*kind == FileKind::text) return text_sheets(content);
  auto sheets = workbook_sheets(content);
  if (!sheets || choices.sheet.empty()) return sheets;
  Titles names;
  for (const Sheet& sheet : *sheets) names.push_back(sheet.name);
  const auto exact = std::ranges::find(*sheets, choices.sheet, &Sheet::name);
  if (exact != sheets->end()) return std::vector{*exact};
  std::erase_if(*sheets,
                [&](const Sheet& one) { return folded_words(one.name) != folded_words(choices.sheet); });
  if (sheets->empty())
    return ask_for_sheet(say_file("no_such_sheet", excerpt(choices.sheet), list_of(names)));
  return sheets;
}
}  // namespace

std::size_t Heading::fields_found() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(places, [](const auto& one) { return !one.empty(); }));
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
  if (const auto amount = place_of(TableColumn::Holds::amount, heading, form))
    heading.unit = read[*amount].unit;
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

Result<FoundTable> find_table(const FileBytes& content, const TableForm& form, const FileChoices& choices) {
  const auto sheets = sheets_of(content, choices);
  if (!sheets) return sheets.refusal();
  std::optional<Search> best;
  const Sheet* chosen = nullptr;
  Titles with_payments;
  const auto rank = [](const Search& one) {
    return std::tuple(one.complete, one.has_rows, one.heading.fields_found(), one.heading.titles.size());
  };
  for (const Sheet& sheet : *sheets) {
    auto found = search(sheet, form, choices);
    if (sheet.delimiter == 0 && found.refusal) return std::move(*found.refusal);
    if (sheet.delimiter == 0 && found.complete && found.has_rows) with_payments.push_back(sheet.name);
    if (best && rank(found) <= rank(*best)) continue;
    best = std::move(found);
    chosen = &sheet;
  }
  ensure(best && chosen, "a file has a sheet");
  if (with_payments.size() > 1) return ask_for_sheet(say_file("sheets_compete", list_of(with_payments)));
  if (!best->complete) return why_incomplete(*best, form);
  if (auto wrong = check_columns(best->heading, form, choices)) return std::move(*wrong);
  return FoundTable{*chosen, std::move(best->heading)};
}
}  // namespace settled
