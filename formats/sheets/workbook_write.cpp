// Writes a workbook as Excel does: its texts stand once, in a part of their own.
#include "formats/sheets/workbook.hpp"
#include "formats/zip_file.hpp"
#include "text/encoding/markup.hpp"

#include <algorithm>
#include <unordered_map>

namespace settled {
namespace {
constexpr std::string_view main_space = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
constexpr std::string_view relation_space =
    "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

std::string document(const std::string& root, std::string_view name_space, const std::string& content) {
  return R"(<?xml version="1.0" encoding="UTF-8" standalone="yes"?>)" + ('<' + root) + " xmlns=\"" +
         std::string(name_space) + "\">" + content + "</" + root + '>';
}

/// A spreadsheet reads _x0041_ as "A".
std::string escaped_cell_text(std::string_view text) {
  constexpr std::size_t code_size = 6;
  auto escaped = markup_escaped(text);
  for (auto at = escaped.find("_x"); at != escaped.npos; at = escaped.find("_x", at + 1))
    if (at + code_size < escaped.size() && escaped[at + code_size] == '_') {
      escaped.insert(at, "_x005F");
      at += code_size;
    }
  return escaped;
}

/// Each relation has its type as its id.
std::string relations(std::initializer_list<std::pair<std::string, std::string>> types_and_parts) {
  std::string all;
  for (const auto& [type, part] : types_and_parts)
    all.append("<Relationship Id=\"" + type + "\" Type=\"")
        .append(relation_space)
        .append('/' + type)
        .append("\" Target=\"" + part + "\"/>");
  return document("Relationships", "http://schemas.openxmlformats.org/package/2006/relationships", all);
}

std::string content_types() {
  std::string all =
      R"(<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>)";
  for (const auto& [part, type] : {std::pair("workbook", "sheet.main"),
                                   {"worksheets/sheet1", "worksheet"},
                                   {"sharedStrings", "sharedStrings"},
                                   {"styles", "styles"}})
    all.append("<Override PartName=\"/xl/")
        .append(part)
        .append(R"(.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.)")
        .append(type)
        .append("+xml\"/>");
  return document("Types", "http://schemas.openxmlformats.org/package/2006/content-types", all);
}

/// Style 1 is the format "Text".
constexpr const char* styles =
    R"(<fonts count="1"><font><sz val="11"/><name val="Calibri"/></font></fonts>)"
    R"(<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>)"
    R"(<borders count="1"><border/></borders><cellStyleXfs count="1"><xf/></cellStyleXfs>)"
    R"(<cellXfs count="2"><xf numFmtId="0"/><xf numFmtId="49" applyNumberFormat="1"/></cellXfs>)"
    R"(<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles>)";

std::string columns(std::size_t count, const std::vector<std::size_t>& text_columns) {
  std::string all;
  for (std::size_t column = 0; column < count; ++column) {
    const auto place = std::to_string(column + 1);
    all.append("<col min=\"" + place)
        .append("\" max=\"" + place)
        .append(R"(" width="24" customWidth="1" style=")")
        .append(std::ranges::count(text_columns, column) > 0 ? "1" : "0")
        .append("\"/>");
  }
  return all.empty() ? all : "<cols>" + all + "</cols>";
}
}  // namespace

std::string write_workbook(const std::string& sheet_name, const std::vector<std::vector<SheetCell>>& rows,
                           const std::vector<std::size_t>& text_columns) {
  std::unordered_map<std::string_view, std::size_t> known;
  std::string texts, sheet = columns(rows.empty() ? 0 : rows[0].size(), text_columns) + "<sheetData>";
  for (std::size_t row = 0; row < rows.size(); ++row) {
    const auto number = std::to_string(row + 1);
    sheet += "<row r=\"" + number + "\">";
    for (std::size_t column = 0; column < rows[row].size(); ++column) {
      const SheetCell& cell = rows[row][column];
      if (cell.text.empty()) continue;
      sheet += "<c r=\"" + column_letters(column) + number;
      if (cell.kind == SheetCell::Kind::number) {
        sheet += "\"><v>" + cell.text + "</v></c>";
        continue;
      }
      const auto [text, fresh] = known.try_emplace(cell.text, known.size());
      if (fresh) texts += "<si><t xml:space=\"preserve\">" + escaped_cell_text(cell.text) + "</t></si>";
      sheet += R"(" t="s"><v>)" + std::to_string(text->second) + "</v></c>";
    }
    sheet += "</row>";
  }
  const auto list = "<sheets><sheet xmlns:r=\"" + std::string(relation_space) + "\" name=\"" +
                    markup_escaped(sheet_name) + R"(" sheetId="1" r:id="worksheet"/></sheets>)";
  return zipped({{"[Content_Types].xml", content_types()},
                 {"_rels/.rels", relations({{"officeDocument", "xl/workbook.xml"}})},
                 {"xl/workbook.xml", document("workbook", main_space, list)},
                 {"xl/_rels/workbook.xml.rels", relations({{"worksheet", "worksheets/sheet1.xml"},
                                                           {"sharedStrings", "sharedStrings.xml"},
                                                           {"styles", "styles.xml"}})},
                 {"xl/styles.xml", document("styleSheet", main_space, styles)},
                 {"xl/sharedStrings.xml", document("sst", main_space, texts)},
                 {"xl/worksheets/sheet1.xml", document("worksheet", main_space, sheet + "</sheetData>")}});
}
}  // namespace settled
