#include "formats/statements/sheets/saved_mappings.hpp"

#include "formats/sheets/find_table.hpp"
#include "formats/statements/sheets/sheet_form.hpp"

namespace settled {

SheetMapping with_saved_mapping(const FileBytes& content, const StatementChoices& choices) {
  for (const SheetMapping& saved : choices.saved) {
    const auto table = find_table(content, statement_form(), overlaid(saved, choices.sheet).table);
    if (!table || (!saved.titles.empty() && saved.titles != layout_with(table->heading.titles))) continue;
    return overlaid(saved, choices.sheet);
  }
  return choices.must_use_saved ? overlaid(choices.saved.at(0), choices.sheet) : choices.sheet;
}

}  // namespace settled
