#include "formats/sheets/find_table.hpp"

#include "domain/written/written_amount.hpp"
#include "formats/file_kind.hpp"
#include "formats/sheets/decimal_sum.hpp"
#include "formats/sheets/workbook.hpp"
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
  Heading heading;            // the complete one, or the one that comes nearest
  bool complete = false;      // all required fields have a column
  bool has_rows = false;      // below it
  bool has_payments = false;  // by its cells, whatever its titles are
  std::optional<Refusal> refusal = {};

  bool has_content() const { return heading.last_row != 0; }
};

bool looks_like_a_payment(const Titles& row, const TableForm& form) {
  const auto mark = form.marks_a_payment ? std::ranges::find_if(row, form.marks_a_payment) : row.end();
  return mark != row.end() && std::ranges::any_of(row, [&](const std::string& cell) {
           const auto amount = written_amount(std::string_view(cell).substr(cell.starts_with('-') ? 1 : 0));
           return &cell != &*mark && amount && cell.size() > 2;  // A shorter number counts the rows.
         });
}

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
    found.has_payments = found.has_payments || looks_like_a_payment(titles, form);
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

std::optional<Refusal> check_columns(const FoundTable& table, const TableForm& form,
                                     const FileChoices& choices) {
  const Heading& heading = table.heading;
  for (const auto& [field, choice] : choices.columns)
    if (choice != "none" && heading.places.at(form.place(field)).empty())
      return ask_for_column(field, say_file("no_such_column", excerpt(choice), list_of(heading.titles)));
  for (std::size_t i = 0; i < form.columns.size(); ++i) {
    const TableColumn& column = form.columns[i];
    const auto& places = heading.places[i];
    if (places.size() < 2 || column.holds == TableColumn::Holds::name) continue;
    auto why = say_file("columns_compete", column_named(heading, places[0]), column_named(heading, places[1]),
                        column.field);
    if (column.holds == TableColumn::Holds::amount)
      return ask_for_amounts(table, form, places[0], places[1], std::move(why));
    return Refusal{
        Errc::file_refused, std::string(column.field) + "_column", std::move(why),
        say_file("choose_of_two", column.field, column_letters(places[0]), column_letters(places[1]))};
  }
  return std::nullopt;
}

Result<FoundTable> table_of(const Sheet& sheet, Search found, const TableForm& form,
                            const FileChoices& choices) {
  if (!found.complete) return why_incomplete(found, form);
  FoundTable table{sheet, std::move(found.heading)};
  if (auto wrong = check_columns(table, form, choices)) return std::move(*wrong);
  return table;
}

Refusal ask_for_sheet(Text why) {
  return {Errc::file_refused, "sheet", std::move(why), say_file("choose_sheet")};
}

/// A text file is a sheet for each delimiter that it may have.
struct SheetsToRead {
  std::vector<Sheet> sheets;
  Titles left_out = {};
};

/// `choice` is a name, or several with commas between them.
bool is_chosen(const Sheet& sheet, const std::vector<Sheet>& all, std::string_view choice) {
  if (std::ranges::count(all, choice, &Sheet::name) > 0) return sheet.name == choice;
  const auto name = folded_words(sheet.name);
  if (name == folded_words(choice)) return true;
  for (auto comma = choice.find(','); comma != choice.npos; comma = choice.find(',')) {
    if (name == folded_words(choice.substr(0, comma))) return true;
    choice.remove_prefix(comma + 1);
  }
  return name == folded_words(choice);
}

bool has_content(const Sheet& sheet) {
  const auto rows = sheet.rows();
  while (const auto row = rows->next())
    if (!is_empty(*row)) return true;
  return false;
}

Result<SheetsToRead> sheets_of(const FileBytes& content, const FileChoices& choices) {
  const auto kind = kind_of_file(content);
  if (!kind) return kind.refusal();
  if (*kind == FileKind::xml) return file_refusal(say_file("other_format", "XML"), say_file("save_as_xlsx"));
  if (*kind == FileKind::text) return SheetsToRead{text_sheets(content)};
  const auto all = workbook_sheets(content);
  if (!all) return all.refusal();
  SheetsToRead found;
  Titles names;
  for (const Sheet& sheet : *all) {
    names.push_back(sheet.name);
    if (choices.sheet.empty() || is_chosen(sheet, *all, choices.sheet))
      found.sheets.push_back(sheet);
    else if (has_content(sheet))
      found.left_out.push_back(excerpt(sheet.name));
  }
  if (found.sheets.empty())
    return ask_for_sheet(say_file("no_such_sheet", excerpt(choices.sheet), list_of(names)));
  return found;
}

Result<FoundTable> best_table(SheetsToRead file, const TableForm& form, const FileChoices& choices) {
  std::optional<Search> best;
  const Sheet* chosen = nullptr;
  Titles with_payments, with_content;
  const auto rank = [](const Search& one) {
    return std::tuple(one.complete, one.has_rows, one.heading.fields_found(), one.heading.titles.size());
  };
  for (const Sheet& sheet : file.sheets) {
    auto found = search(sheet, form, choices);
    if (sheet.delimiter == 0) {
      if (found.refusal) return std::move(*found.refusal);
      if ((found.complete && found.has_rows) || found.has_payments) with_payments.push_back(sheet.name);
      if (found.has_content()) with_content.push_back(sheet.name);
    }
    if (best && rank(found) <= rank(*best)) continue;
    best = std::move(found);
    chosen = &sheet;
  }
  ensure(best && chosen, "a file has a sheet");
  if (with_payments.size() > 1) return ask_for_sheet(say_file("sheets_compete", list_of(with_payments)));
  auto table = table_of(*chosen, std::move(*best), form, choices);
  if (!table) return table;
  table->sheets_left_out = std::move(file.left_out);
  for (const std::string& name : with_content)
    if (name != chosen->name) table->sheets_left_out.push_back(excerpt(name));
  return table;
}

/// Leaves out totals and signs. "150,000" counts as thousands.
std::string sum_of_column(const FoundTable& table, const TableForm& form, std::size_t place) {
  const auto payee = place_of(TableColumn::Holds::payee, table.heading, form).value_or(place);
  DecimalSum sum;
  const auto rows = table.sheet.rows();
  while (const auto row = rows->next()) {
    const auto cell = [&](std::size_t at) {
      return at < row->cells.size() ? plain_cell(row->cells[at].text) : "";
    };
    const auto is_figure = [](const SheetCell& one) {
      return plain_cell(one.text).empty() || written_amount(plain_cell(one.text));
    };
    const bool is_total =
        !has_digit(cell(payee)) && (std::ranges::any_of(row->cells, is_total_label, &SheetCell::text) ||
                                    std::ranges::all_of(row->cells, is_figure));
    if (row->number <= table.heading.last_row || is_total || place >= row->cells.size()) continue;
    if (const auto figure = figure_in(row->cells[place])) sum.add(*figure);
  }
  return sum.text();
}
}  // namespace

Result<FoundTable> find_table(const FileBytes& content, const TableForm& form, const FileChoices& choices) {
  auto file = sheets_of(content, choices);
  if (!file) return file.refusal();
  return best_table(std::move(*file), form, choices);
}

Result<std::vector<FoundTable>> find_tables(const FileBytes& content, const TableForm& form,
                                            const FileChoices& choices) {
  auto file = sheets_of(content, choices);
  if (!file) return file.refusal();
  std::vector<Sheet> filled;
  if (file->sheets.front().delimiter == 0)
    std::ranges::copy_if(file->sheets, std::back_inserter(filled), has_content);
  if (filled.size() < 2) {
    auto table = best_table(std::move(*file), form, choices);
    if (!table) return table.refusal();
    return std::vector{std::move(*table)};
  }
  std::vector<FoundTable> tables;
  std::optional<Refusal> unused_choice;
  for (const Sheet& sheet : filled) {
    auto table = table_of(sheet, search(sheet, form, choices), form, choices);
    if (!table && tables.empty()) unused_choice = table.refusal();
    if (table) unused_choice.reset();
    if (!table) table = table_of(sheet, search(sheet, form, {}), form, {});
    if (!table) {
      const Refusal& why = table.refusal();
      Titles others;
      for (const Sheet& other : filled)
        if (&other != &sheet) others.push_back(other.name);
      return Refusal{why.code, why.field, say_file("sheet_without_table", excerpt(sheet.name), why.detail),
                     say_file("or_other_sheets", why.allowed, list_of(others))};
    }
    table->sheets_left_out = file->left_out;
    tables.push_back(std::move(*table));
  }
  if (unused_choice) return std::move(*unused_choice);
  return tables;
}

Refusal ask_for_amounts(const FoundTable& table, const TableForm& form, std::size_t one, std::size_t other,
                        Text why) {
  const auto first = column_letters(one), second = column_letters(other);
  return {Errc::file_refused, "amount_column",
          say_file("column_sums", std::move(why), first, sum_of_column(table, form, one), second,
                   sum_of_column(table, form, other)),
          say_file("choose_of_two", "amount", first, second)};
}

}  // namespace settled
