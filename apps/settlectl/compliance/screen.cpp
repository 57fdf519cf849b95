// settlectl screen.
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/input_file.hpp"
#include "domain/compliance/blocked_file.hpp"
#include "domain/compliance/screening_list.hpp"
#include "domain/compliance/screening_lists.hpp"
#include "domain/rules/screening.hpp"
#include "formats/lists/list_file.hpp"
#include "formats/pieces.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/catalogue/titles.hpp"
#include "text/encoding/encodings.hpp"
#include "text/words.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
struct ScreenFlags {
  std::string names;
  std::vector<std::string> lists;
  ReadingFlags reading;
};

ScreeningLists lists_in_files(const std::vector<std::string>& paths, const FileChoices& choices) {
  ScreeningLists all;
  std::vector<FileBytes> files;
  BlockedList blocked;
  for (const auto& path : paths) {
    auto file = open_input(path);
    BlockedList one;
    if (file.read(0, 4'096).find(';') != std::string::npos && one.load(file.read(0, file.size())).empty() &&
        one.size() > 0 && (file.read(0, 1) == "#" || !read_lists({file}, choices)))
      blocked.add_new(one);
    else
      files.push_back(std::move(file));
  }
  all.file = std::make_shared<const BlockedFile>(std::move(blocked));
  auto read = read_lists(files, choices);
  if (!read) refuse_file(CLI::detail::join(paths, ", "), read.refusal());
  for (ListFile& list : *read) {
    for (const Text& warning : list.warnings) print_err(warning);
    const auto name =
        list.format + (all.loaded.contains(list.format) ? '-' + std::to_string(all.loaded.size() + 1) : "");
    all.loaded[name] = std::make_shared<const ScreeningList>(std::move(list.entries));
  }
  return all;
}

/// A birth date may follow a tab.
ScreenedName name_in_line(std::string_view line) {
  const auto tab = line.rfind('\t');
  const auto born = tab == line.npos ? std::nullopt : date_from(trimmed(line.substr(tab)));
  return {.text = utf8_or_windows(std::string(trimmed(born ? line.substr(0, tab) : line))), .born = born};
}

int screen_names(const Context& context, const ScreenFlags& o) {
  PieceStream lines(text_pieces(open_input(o.names)));
  const auto lists = lists_in_files(o.lists, choices_of(o.reading, list_form()));
  std::size_t count = 0, held = 0;
  for (std::string line; std::getline(lines, line); ++count) {
    const auto name = name_in_line(line);
    const auto hits = lists.hits(name);
    const bool holds = std::ranges::any_of(hits, &ListHit::holds);
    held += holds;
    json shown = json::array();
    for (const ListHit& hit : hits)
      if (context.json)
        shown.push_back(
            {{"list", hit.list},
             {"listed_name", hit.listed_name},
             {"score", hit.score},
             {"reason", in_own(hit.reason)},
             {"holds", hit.holds()},
             {"entry",
              {{"reference", hit.entry->reference}, {"name", hit.entry->name}, {"born", hit.entry->born}}}});
      else if (hit.holds())
        print_line(hit.sentence);
    if (context.json) print(verbatim(dumped({{"name", name.text}, {"held", holds}, {"hits", shown}})));
  }
  if (!context.json) print(say_compliance("ctl_screened", held, count));
  return exit_ok;
}
}  // namespace

void add_screen(CLI::App& app, Line& line) {
  const auto o = std::make_shared<ScreenFlags>();
  auto* screen =
      run_with(command(app, "screen", "Screen names against the files of lists, without a server",
                       "  settlectl screen names.txt --list consolidated.xml sdn.csv alt.csv --json\n"),
               line, o, screen_names);
  screen->add_option("NAMES", o->names, "A file with a name in each line. A tab and YYYY-MM-DD may follow")
      ->required();
  screen
      ->add_option("--list", o->lists,
                   "The UN's XML, OFAC's CSV files, the EU's list, a sheet, or a blocked list")
      ->type_name("FILE")
      ->required();
  add_reading_flags(*screen, o->reading, false);
}

}  // namespace settled::ctl
