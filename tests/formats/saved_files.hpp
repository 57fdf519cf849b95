// Makes files as other programs save them, and reads a payroll as the check does.
#pragma once
#include "formats/orders/payroll.hpp"
#include "formats/zip_file.hpp"
#include "text/encoding/utf8.hpp"

#include <string>
#include <vector>

namespace settled::tests {

/// With a byte order mark. REQUIRES: no character is above U+FFFF.
inline std::string in_utf16(const std::string& text, bool big_endian) {
  std::string bytes;
  for (const char32_t c : decode_utf8("\uFEFF" + text).value_or(U"")) {
    const auto high = static_cast<char>(c >> 8U), low = static_cast<char>(c & 0xFFU);
    bytes += big_endian ? std::string{high, low} : std::string{low, high};
  }
  return bytes;
}

struct TextSheet {
  std::string name;
  std::vector<std::vector<std::string>> rows;
};

/// A workbook with several sheets, whose cells are all texts.
inline std::string workbook_with(const std::vector<TextSheet>& sheets) {
  std::vector<std::pair<std::string, std::string>> parts;
  std::string names, relations;
  for (const TextSheet& sheet : sheets) {
    const auto id = std::to_string(parts.size());
    names += "<sheet name='" + sheet.name + "' r:id='" + id + "'/>";
    relations.append("<Relationship Id='" + id).append("' Type='x/worksheet' Target='" + id + "'/>");
    std::string rows;
    for (const auto& row : sheet.rows) {
      rows += "<row>";
      for (const std::string& cell : row) rows += "<c t='inlineStr'><is><t>" + cell + "</t></is></c>";
      rows += "</row>";
    }
    parts.emplace_back("xl/" + id, "<worksheet><sheetData>" + rows + "</sheetData></worksheet>");
  }
  parts.emplace_back("_rels/.rels",
                     "<R><Relationship Id='w' Type='x/officeDocument' Target='xl/book.xml'/></R>");
  parts.emplace_back("[Content_Types].xml", "<Types/>");
  parts.emplace_back("xl/_rels/book.xml.rels", "<R>" + relations + "</R>");
  parts.emplace_back("xl/book.xml", "<workbook xmlns:r='r'><sheets>" + names + "</sheets></workbook>");
  return zipped(parts);
}

struct ReadPayroll {
  std::vector<BulkRow> rows;
  FileLayout layout;
  Refusal refusal;

  /// "+2250505000001 1500, row 3 is wrong", or why the file is refused.
  std::string text() const {
    if (refusal.code != Errc::ok) return refusal.detail.in(Lang::en);
    std::string all;
    for (const BulkRow& row : rows) {
      all += all.empty() ? "" : ", ";
      all += row.errors.empty()
                 ? (row.party ? row.party.text() : row.payee.text()) + ' ' + std::to_string(row.amount)
                 : "row " + std::to_string(row.number) + " is wrong";
    }
    return all;
  }
  bool says(const std::string& words) const { return text().find(words) != std::string::npos; }
};

inline ReadPayroll read_payroll(const std::string& content, const FileChoices& choices = {},
                                const char* currency = "XOF") {
  PayrollFile file(FileBytes(content), "2026-12-20", choices);
  const BulkCheck check({.currency = *currency_from(currency),
                         .country = choices.country,
                         .limits = {},
                         .operators = {},
                         .pay_to = choices.pay_to});
  ReadPayroll read;
  while (auto cells = file.next()) read.rows.push_back(check.read(std::move(*cells)));
  read.layout = file.layout();
  read.refusal = file.refusal().value_or(Refusal{});
  return read;
}

}  // namespace settled::tests
