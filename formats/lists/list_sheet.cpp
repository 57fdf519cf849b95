// A list of the house's own, or a national one, as a sheet.
#include "domain/beneficiaries/bank_account.hpp"
#include "domain/written/written_date.hpp"
#include "formats/lists/list_readers.hpp"
#include "formats/sheets/heading.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

namespace settled {
namespace {
/// A date with two meanings has both, so that neither lowers a score. False: it is no date.
bool read_births(const std::string& cell, std::vector<std::string>& born) {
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

std::string list_cell(const SheetRow& row, const Heading& heading, std::string_view field,
                      char between = ' ') {
  std::string all;
  for (const auto place : heading.places[list_form().place(field)])
    if (const auto one =
            place < row.cells.size() ? plain_cell(without_outer_blanks(row.cells[place].text)) : "";
        !one.empty())
      all.append(all.empty() ? 0 : 1, between).append(one);
  return all;
}

/// The other ways in which a payment can have what the row lists.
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
  if (entry.name.find(' ') == std::string::npos)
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

void take_list_row(const SheetRow& row, const FoundTable& table, ListBuilder& builder) {
  const Heading& heading = table.heading;
  const auto last = std::find_if(row.cells.rbegin(), row.cells.rend(),
                                 [](const SheetCell& cell) { return !trimmed(cell.text).empty(); });
  const auto filled = static_cast<std::size_t>(row.cells.rend() - last);
  if (!row.problem.empty() || filled > heading.titles.size() || hides_rows(row, table.sheet, heading) ||
      (row.unfinished && row.cells.size() < heading.titles.size()))
    return builder.refuse(say_compliance("list_bad_row", row.number), say_compliance("list_mend"));
  if (filled == 0 || titles_in(row) == heading.titles) return;
  ListEntry entry{.reference = list_cell(row, heading, "reference"),
                  .name = list_cell(row, heading, "name"),
                  .aliases = parts_between(list_cell(row, heading, "aliases", ';'), ";|\n"),
                  .note = list_cell(row, heading, "reason")};
  if (const auto born = list_cell(row, heading, "birth_date"); !read_births(born, entry.born))
    builder.list.warnings.resize(1, say_compliance("list_bad_birth", row.number, excerpt(born)));
  std::ranges::move(other_forms_of(entry), std::back_inserter(entry.aliases));
  builder.add(std::move(entry), row.number);
}
}  // namespace

TableForm list_form() {
  using enum TableColumn::Holds;
  static constexpr auto columns = std::to_array<TableColumn>(
      {{"name", name, true}, {"aliases", name}, {"birth_date", id}, {"reference", id}, {"reason", words}});
  static constexpr auto known_titles = std::to_array<Title>({
      {"aliases", "alias aliases aka surnom surnoms pseudonyme pseudonymes", "", "name names 1 2 3 4 5"},
      {"aliases", "other autres autre", "name names nom noms"},
      {"birth_date", "birth birthdate born dob naissance ne nee", "", "date year annee e"},
      {"name", "name names surname forename forenames nom noms prenom prenoms denomination", "",
       "full first middle last given family complet famille sociale s"},
      {"name", "raison", "sociale", "nom ou"},
      {"reference", "reference ref id", "", "n no numero number"},
      {"reason", "reason motif raison note remarks comment commentaire observations"},
  });
  return {columns, known_titles};
}

Result<ListFile> read_list_sheet(const FileBytes& content, const FileChoices& choices) {
  const auto table = find_table(content, list_form(), choices);
  if (!table) return table.refusal();
  ListBuilder builder("sheet");
  const auto rows = table->sheet.rows();
  for (auto row = rows->next(); row && !builder.is_refused(); row = rows->next())
    if (row->number > table->heading.last_row) take_list_row(*row, *table, builder);
  if (auto cut = rows->refusal()) return std::move(*cut);
  auto left_out = table->heading.titles;
  for (const auto& places : table->heading.places)
    for (const auto place : places)
      if (place < left_out.size()) left_out[place].clear();
  for (const auto& title : left_out)
    if (!title.empty())
      builder.list.warnings.push_back(say_compliance("list_column_left_out", excerpt(title)));
  return builder.finish();
}

}  // namespace settled
