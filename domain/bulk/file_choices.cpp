#include "domain/bulk/file_choices.hpp"

#include "domain/records/json_fields.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
using Names = std::map<std::string, std::string>;

std::string json_of_names(const Names& names) {
  JsonObject json;
  for (const auto& [field, title] : names) json.text(field, title);
  return json.done();
}

std::span<const JsonValue> parts_of(const JsonValue& object, std::string_view name) {
  const JsonValue* found = object.member(name);
  return found ? std::span(found->below) : std::span<const JsonValue>();
}

Names names_in(const JsonValue& object, std::string_view name) {
  Names names;
  for (const JsonValue& one : parts_of(object, name)) names[one.name] = one.text;
  return names;
}
}  // namespace

std::string json_of(const FileChoices& choices) {
  JsonObject edits;
  for (const auto& [row, cells] : choices.edits) edits.raw(std::to_string(row), json_of_names(cells));
  JsonObject json;
  if (!choices.edits.empty()) json.raw("edits", edits.done());
  if (choices.pay_at != 0) json.text("pay_at", rfc3339(choices.pay_at));
  if (!choices.pay_to.empty()) json.text("pay_to", choices.pay_to);
  if (choices.as_draft) json.flag("draft", true);
  return json.text("sheet", choices.sheet)
      .raw("columns", json_of_names(choices.columns))
      .text("decimal", to_string(choices.decimal))
      .text("country", choices.country)
      .done();
}

FileChoices file_choices_from(std::string_view json) {
  const auto value = json_value_from(json).value_or(JsonValue{});
  std::map<std::int64_t, RowEdit> edits;
  for (const JsonValue& row : parts_of(value, "edits")) {
    RowEdit& cells = edits[std::stoll(row.name)];
    for (const JsonValue& cell : row.below) cells[cell.name] = cell.text;
  }
  return {.sheet = text_of(value, "sheet"),
          .columns = names_in(value, "columns"),
          .decimal = decimal_sign_from(text_of(value, "decimal")).value_or(DecimalSign::unknown),
          .country = text_of(value, "country"),
          .edits = std::move(edits),
          .pay_at = time_from(text_of(value, "pay_at")).value_or(0),
          .pay_to = text_of(value, "pay_to"),
          .as_draft = value.member("draft") != nullptr};
}

std::string json_of(const FileLayout& layout) {
  return JsonObject{}
      .text_or_null("sheet", layout.sheet)
      .raw("columns", json_of_names(layout.titles))
      .raw("columns_left_out", json_strings(layout.columns_left_out))
      .raw("sheets_left_out", json_strings(layout.sheets_left_out))
      .raw("rows_left_out",
           json_array(layout.rows_left_out, [](std::int64_t row) { return std::to_string(row); }))
      .done();
}

FileLayout file_layout_from(std::string_view json) {
  const auto value = json_value_from(json).value_or(JsonValue{});
  const JsonValue* sheet = value.member("sheet");
  FileLayout layout{.sheet = sheet && sheet->kind == JsonValue::Kind::text ? sheet->text : "",
                    .titles = names_in(value, "columns")};
  for (const JsonValue& title : parts_of(value, "columns_left_out"))
    layout.columns_left_out.push_back(title.text);
  for (const JsonValue& name : parts_of(value, "sheets_left_out"))
    layout.sheets_left_out.push_back(name.text);
  for (const JsonValue& row : parts_of(value, "rows_left_out"))
    layout.rows_left_out.push_back(std::stoll(row.text));
  return layout;
}
}  // namespace settled
