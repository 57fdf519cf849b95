// Reads a sanctions list: the UN's XML, OFAC's CSV files, the EU's XML or CSV, or a sheet. Any fault refuses
// the whole list, because half a list would let listed parties pass.
#pragma once

#include "domain/bulk/file_bytes.hpp"
#include "domain/bulk/file_choices.hpp"
#include "domain/compliance/list_entry.hpp"
#include "domain/refusal.hpp"
#include "formats/sheets/titles.hpp"

namespace settled {

struct ListFile {
  std::string format;          // "un", "ofac", "eu" or "sheet"
  std::string published = {};  // YYYY-MM-DD, if the file says it
  ListEntries entries = {};
  std::vector<Text> warnings = {};
};

/// One list for each file, but one for all of OFAC's. A ZIP file stands for the files in it. Errors:
/// file_refused.
Result<std::vector<ListFile>> read_lists(const std::vector<FileBytes>& files,
                                         const FileChoices& choices = {});
TableForm list_form();

}  // namespace settled
