#include "apps/settlectl/statements/sheet_terminal.hpp"

#include "apps/settlectl/client/context.hpp"
#include "apps/settlectl/terminal.hpp"
#include "formats/statements/sheets/sheet_form.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/sheets.hpp"
#include "text/closest_name.hpp"
#include "text/sentence.hpp"

#include <CLI/CLI.hpp>

namespace settled::ctl {

void add_sheet_flags(CLI::App& command, SheetFlags& flags) {
  add_reading_flags(command, flags.table, true);
  const auto add = [&](const std::string& name, const char* form, const char* help) {
    auto flag = "--" + name;
    std::ranges::replace(flag, '_', '-');
    command.add_option(flag, flags.choices[name], help)->type_name(form)->allow_extra_args(false);
  };
  add("debits", "negative|positive", "How the sheet writes money that leaves");
  add("all_rows", "in|out", "For a sheet without signs: all its rows are money in, or money out");
  add("date_cells", "right|swapped", "Whether a spreadsheet has swapped day and month in some dates");
  add("fees", "inside|beside", "Whether an amount has its fee in it");
  add("statuses", "WORD=booked|pending|failed", "What a status means: TS=booked,TF=failed");
  add("directions", "WORD=debit|credit", "What a word of direction means: \"Cash out=debit\"");
  add("rows", "ROW=line|debit|credit|balance|total", "What a row of this file is: 7=line");
}

SheetMapping mapping_of(const SheetFlags& flags) {
  SheetMapping mapping{choices_of(flags.table, statement_form())};
  for (const auto& [name, values] : flags.choices)
    for (const std::string& value : values)
      if (const auto wrong = set_choice(mapping, name, value))
        throw Stop(exit_usage, "--" + name + ": " + sentences(wrong->detail, wrong->allowed, own_lang()));
  return mapping;
}

void print_reading(const SheetReading& reading) {
  if (reading.columns.empty()) return;
  const auto add = [](std::string& list, std::string_view name, const std::string& value) {
    if (!value.empty()) list.append(list.empty() ? "" : "; ").append(name).append("=").append(value);
  };
  std::string columns, choices;
  for (const auto& [field, title] : reading.columns) add(columns, field, title);
  for (const auto name : mapping_choices()) add(choices, name, choice_of(reading.mapping, name));
  if (!reading.known_export.empty()) print_line(say_sheet("known_export", reading.known_export));
  print_line(say_statement("columns_read", columns));
  if (!choices.empty()) print_line(say_sheet("choices_made", choices));
  if (const auto& titles = reading.columns_left_out; !titles.empty())
    print_line(say_file("columns_left_out", listed({titles.begin(), titles.end()})));
  if (const auto& names = reading.sheets_left_out; !names.empty())
    print_line(say_file("sheets_left_out", listed({names.begin(), names.end()})));
  if (reading.rows_left_out_count > 0)
    print_line(say_sheet("rows_no_lines", reading.rows_left_out_count, rows_left_out_text(reading)));
}

}  // namespace settled::ctl
