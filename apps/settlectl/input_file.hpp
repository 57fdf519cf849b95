// A file that a person names on the command line, and the flags that say how to read it.
#pragma once
#include "domain/bulk/file_bytes.hpp"
#include "domain/bulk/file_choices.hpp"
#include "formats/titles.hpp"

#include <string>
#include <vector>

namespace CLI {
class App;
}

namespace settled::ctl {

/// The file is read in pieces, and a pipe is copied to a temporary file. Throws Stop if it cannot be read, or
/// is larger than the server takes.
FileBytes open_input(const std::string& path);

struct ReadingFlags {
  std::string sheet, decimal, dates;
  std::vector<std::string> columns;  // FIELD=TITLE
};
void add_reading_flags(CLI::App& command, ReadingFlags& flags, bool has_dates);
/// Throws Stop for a field that the form does not have.
FileChoices choices_of(const ReadingFlags& flags, const TableForm& form);

/// Throws Stop: nothing of this file is sent.
[[noreturn]] void refuse_file(const std::string& path, const Refusal& why);
/// Sentences about what was left out.
std::vector<Text> remarks_on(const FileLayout& layout);

}  // namespace settled::ctl
