#include "formats/directory_sheet.hpp"

#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"

namespace settled {

TableForm directory_form() {
  static constexpr auto columns = std::to_array<TableColumn>({
      {"code", TableColumn::Holds::id, true},
      {"bic", TableColumn::Holds::words, true},
      {"name", TableColumn::Holds::words},
  });
  static constexpr auto known_titles = std::to_array<Title>({
      {"bic", "bic bicfi swift", "", "code bank banque adresse address"},
      {"code", "code clearing routing immatriculation bankleitzahl blz", "",
       "bank banque etablissement sort national n no numero number"},
      {"name", "name nom denomination bezeichnung bank banque etablissement institution", "", "sociale"},
  });
  return {columns, known_titles};
}

Result<DirectorySheet> read_directory(const FileBytes& content, const FileChoices& choices,
                                      const std::string& country) {
  constexpr std::size_t wrong_rows_max = 20;
  const auto form = directory_form();
  const auto table = find_table(content, form, choices);
  if (!table) return table.refusal();
  const Heading& heading = table->heading;

  DirectorySheet read{BankDirectory(country)};
  const auto rows = table->sheet.rows();
  for (auto row = rows->next(); row && read.wrong_rows.size() < wrong_rows_max; row = rows->next()) {
    if (row->number <= heading.last_row) continue;
    const auto cell = [&](std::string_view field) {
      const auto& places = heading.places[form.place(field)];
      if (places.empty() || places.front() >= row->cells.size()) return std::string();
      return in_one_line(std::string(plain_cell(without_outer_blanks(row->cells[places.front()].text))));
    };
    if (!row->problem.empty())
      read.wrong_rows.emplace_back(row->number, Refusal{Errc::invalid_value, "", row->problem});
    else if (cell("bic").empty())
      read.without_bic += cell("code").empty() ? 0 : 1;
    else if (read_title(cell("bic"), form).field == "bic")
      continue;  // the titles again, on the next page
    else if (auto wrong = read.directory.add(
                 {compact_number(cell("code")), compact_number(cell("bic")), cell("name")}))
      read.wrong_rows.emplace_back(row->number, std::move(*wrong));
  }
  if (auto cut = rows->refusal()) return std::move(*cut);
  if (auto wrong = read.directory.check_whole(); wrong && read.wrong_rows.empty()) return std::move(*wrong);
  return read;
}
}  // namespace settled
