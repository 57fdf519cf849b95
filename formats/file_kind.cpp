#include "formats/file_kind.hpp"

#include "formats/pieces.hpp"
#include "text/catalogue/files.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
/// A workbook with a password is the old container of Office, with a stream of this name in UTF-16.
bool has_password(const FileBytes& content) {
  std::string name;
  for (const char c : std::string_view("EncryptedPackage")) name.append(1, c).append(1, '\0');
  return content.find(name) != name.npos;
}

/// Banks export web pages under the name .xls, and the XML of Excel 2003.
bool is_for_spreadsheets(std::string start) {
  std::ranges::transform(start, start.begin(),
                         [](char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c; });
  constexpr std::array marks{"<!doctype html", "<html", "<table", "<meta ", "<style", "office:spreadsheet"};
  return std::ranges::any_of(marks, [&start](const char* mark) { return start.find(mark) != start.npos; });
}
}  // namespace

Result<FileKind> kind_of_file(const FileBytes& content) {
  const auto start = content.read(0, 8);
  if (start.starts_with("PK\x03\x04")) return FileKind::workbook;
  if (start.starts_with("\xD0\xCF\x11\xE0"))
    return has_password(content)
               ? file_refusal(say_file("workbook_password"), say_file("save_without_password"))
               : file_refusal(say_file("other_format", ".xls"), say_file("save_as_xlsx"));
  using Known = std::pair<std::string_view, std::string_view>;
  constexpr std::array<Known, 4> others{
      {{"\x1F\x8B", "GZIP"}, {"%PDF", "PDF"}, {"\x89PNG", "PNG"}, {"\xFF\xD8\xFF", "JPEG"}}};
  for (const auto& [mark, name] : others)
    if (start.starts_with(mark))
      return file_refusal(say_file("other_format", name), say_file("save_as_xlsx"));
  const auto text = text_pieces(content)();
  const auto first = text.find_first_not_of(" \t\r\n\xEF\xBB\xBF");
  if (first == text.npos || text[first] != '<') return FileKind::text;
  if (is_for_spreadsheets(text.substr(first, FileBytes::piece / 64)))
    return file_refusal(say_file("web_page"), say_file("save_as_xlsx"));
  return FileKind::xml;
}
}  // namespace settled
