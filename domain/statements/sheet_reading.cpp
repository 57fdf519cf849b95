#include "domain/statements/sheet_reading.hpp"

#include "domain/records/json_fields.hpp"
#include "text/json/json_text.hpp"
#include "text/whole_number.hpp"

#include <algorithm>

namespace settled {
namespace {
std::span<const JsonValue> items_of(const JsonValue& object, std::string_view name) {
  const JsonValue* found = object.member(name);
  return found ? std::span(found->below) : std::span<const JsonValue>();
}
}  // namespace

void append_reading_members(JsonObject& out, const SheetReading& reading) {
  const auto row_json = [](const auto& row) {
    return JsonObject{}
        .number("row", static_cast<std::int64_t>(row.first))
        .text("kind", to_string(row.second))
        .done();
  };
  out.raw("columns_left_out", json_strings(reading.columns_left_out));
  out.raw("sheets_left_out", json_strings(reading.sheets_left_out));
  out.raw("rows_left_out", json_array(reading.rows_left_out, row_json));
  out.number("rows_left_out_count", static_cast<std::int64_t>(reading.rows_left_out_count));
  out.text_or_null("known_export", reading.known_export);
  out.raw("mapping", reading.columns.empty() ? "null" : json_of(reading.mapping));
}

SheetReading sheet_reading_from(const JsonValue& object) {
  SheetReading reading{.rows_left_out_count =
                           whole_number_in<std::size_t>(text_of(object, "rows_left_out_count")).value_or(0)};
  for (const JsonValue& column : items_of(object, "columns")) reading.columns[column.name] = column.text;
  for (const JsonValue& title : items_of(object, "columns_left_out"))
    reading.columns_left_out.push_back(title.text);
  for (const JsonValue& name : items_of(object, "sheets_left_out"))
    reading.sheets_left_out.push_back(name.text);
  SheetMapping listed;
  for (const JsonValue& row : items_of(object, "rows_left_out"))
    set_choice(listed, "rows", text_of(row, "row") + '=' + text_of(row, "kind"));
  reading.rows_left_out = std::move(listed.rows);
  if (const JsonValue* name = object.member("known_export"); name && name->kind == JsonKind::text)
    reading.known_export = name->text;
  std::vector<Refusal> problems;
  if (const JsonValue* mapping = object.member("mapping"); mapping && mapping->kind == JsonKind::object)
    reading.mapping = sheet_mapping_from(*mapping, problems);
  else
    reading.mapping.table.columns = reading.columns;
  return reading;
}

bool contradicts(const SheetMapping& said, const SheetReading& reading) {
  SheetMapping news = said;
  std::erase_if(news.table.columns, [&](const auto& choice) {
    const auto read = reading.columns.find(choice.first);
    return choice.second == (read == reading.columns.end() ? "none" : read->second);
  });
  return !reading.columns.empty() && json_of(overlaid(reading.mapping, news)) != json_of(reading.mapping);
}

std::string rows_left_out_text(const SheetReading& reading) {
  std::string text;
  for (const auto& [row, kind] : reading.rows_left_out)
    text.append(text.empty() ? "" : ", ").append(std::to_string(row)).append(" ").append(to_string(kind));
  return reading.rows_left_out_count > reading.rows_left_out.size() ? text + ", …" : text;
}

}  // namespace settled
