// What a client says about its file, and what the reader has found in it.
#pragma once
#include "domain/written/notation.hpp"
#include "text/time.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace settled {

/// What a person has typed in place of a row's cells, by field. None: the row is dropped.
using RowEdit = std::map<std::string, std::string>;
inline constexpr std::size_t row_edits_max = 1'000;

/// Answers to what a file leaves open. None is needed for a file that has one meaning.
struct FileChoices {
  std::string sheet = {};  // of a workbook, by its name
  /// For a field, the title or the letter of its column. "none" leaves the field out.
  std::map<std::string, std::string> columns = {};
  DecimalSign decimal = DecimalSign::unknown;
  DateOrder dates = DateOrder::unknown;
  std::string country = {};                    // the code for phone numbers without one, such as "221"
  std::map<std::int64_t, RowEdit> edits = {};  // by the number of the row
  Micros pay_at = 0;                           // no row is sent before it
  std::string pay_to = {};                     // "msisdn" or "bank_account", for a row that has both
  bool as_draft = false;  // Nobody can approve the file before its uploader has submitted it.
};

struct FileLayout {
  std::string sheet = {};                          // of a workbook
  std::map<std::string, std::string> titles = {};  // for each field that has a column: its title in the file
  std::vector<std::string> columns_left_out = {};  // their titles
  std::vector<std::int64_t> rows_left_out = {};    // the first ones of those with a total or a remark
  std::vector<std::string> sheets_left_out = {};
};

/// As a job stores them. A payroll has no dates.
std::string json_of(const FileChoices& choices);
FileChoices file_choices_from(std::string_view json);
/// As a job stores it, and as the API shows it.
std::string json_of(const FileLayout& layout);
FileLayout file_layout_from(std::string_view json);

}  // namespace settled
