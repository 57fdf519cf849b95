#include "formats/statements/sheets/saved_mappings.hpp"

#include "formats/sheets/find_table.hpp"
#include "formats/statements/sheets/sheet_form.hpp"

namespace settled {
namespace {
/// A mapping that an earlier release has saved names each column that it has read. So a sheet with a further
/// known column has another layout. That release did not know all columns of fees and balances.
bool has_further_column(const Heading& heading, const SheetMapping& saved) {
  const auto& named = saved.table.columns;
  if (!named.contains("amount") || (!named.contains("date") && !named.contains("value_date"))) return false;
  const TableForm form = statement_form();
  return std::ranges::any_of(form.columns, [&](const TableColumn& column) {
    return !heading.places[form.place(column.field)].empty() && !named.contains(std::string(column.field)) &&
           !listed_in("balance balance_before direction fee", column.field);
  });
}
}  // namespace

SheetMapping with_saved_mapping(const FileBytes& content, const StatementChoices& choices) {
  for (SheetMapping saved : choices.saved) {
    const auto table = find_table(content, statement_form(), overlaid(saved, choices.sheet).table);
    if (!table || (!saved.titles.empty() && saved.titles != layout_with(table->heading.titles))) continue;
    // In a list without signs, it would decide whether the rows are money in or money out.
    if (saved.titles.empty() && has_further_column(table->heading, saved)) saved.debits.reset();
    return overlaid(std::move(saved), choices.sheet);
  }
  return choices.must_use_saved ? overlaid(choices.saved.at(0), choices.sheet) : choices.sheet;
}

}  // namespace settled
