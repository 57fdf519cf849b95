// Workbooks of Excel, LibreOffice and Google Sheets: .xlsx (ECMA-376). A sheet is unpacked and parsed while
// it is read. Only the texts that the sheets share are kept in memory.
#pragma once
#include "formats/sheets/sheet.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace settled {

inline constexpr const char* workbook_type =
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

struct WorkbookLimits {
  /// Of all sheets and texts. 250,000 rows of 20 columns have about 200 MB.
  std::size_t unpacked_bytes_max = 512U << 20;
  /// All different texts. 250,000 names, references and purposes have about 15 MB.
  std::size_t text_bytes_max = 64U << 20;
  std::size_t sheets_max = 200;
};

/// The sheets that are not hidden. Refuses a workbook that is damaged or too large, and any other ZIP file.
/// The sheets share the file, so only one thread may read them.
Result<std::vector<Sheet>> workbook_sheets(const FileBytes& content, const WorkbookLimits& limits = {});

/// A workbook with one sheet. The cells of `text_columns` keep what is typed into them, such as a first 0.
std::string write_workbook(const std::string& sheet_name, const std::vector<std::vector<SheetCell>>& rows,
                           const std::vector<std::size_t>& text_columns = {});

}  // namespace settled
