// A file that a person names on the command line, and the flags that say how to read it.
#pragma once
#include "domain/bulk/file_bytes.hpp"
#include "domain/bulk/file_choices.hpp"
#include "domain/refusal.hpp"
#include "formats/sheets/titles.hpp"
#include "port/limits.hpp"
#include "text/text.hpp"

#include <string>
#include <vector>

namespace CLI {
class App;
}

namespace settled::ctl {

/// The file is read in pieces, and a pipe is copied to a temporary file. Throws Stop if it cannot be read, or
/// is too large. The usual limit is the server's.
FileBytes open_input(const std::string& path, std::size_t bytes_max = HttpLimits{}.file_body_bytes);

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
