// The account that the reader of a sheet gives: what it has read as what, and what it has left out.
#pragma once
#include "domain/statements/sheet_mapping.hpp"

namespace settled {

class JsonObject;

struct SheetReading {
  static constexpr std::size_t rows_listed_max = 50;

  std::map<std::string, std::string> columns = {};  // for each field, its title. Empty: the file is no sheet
  std::vector<std::string> columns_left_out = {};
  std::map<std::size_t, RowKind> rows_left_out = {};  // the first ones below the titles
  std::size_t rows_left_out_count = 0;
  std::string known_export = {};  // the name of the mapping of ours that fits its titles
  SheetMapping mapping = {};      // reads the sheet in the same way again
  std::vector<std::string> sheets_left_out = {};
};

/// The members that the API and the database have, but for `columns`.
void append_reading_members(JsonObject& out, const SheetReading& reading);
/// Of an object with those members and `columns`. What it lacks stays empty.
SheetReading sheet_reading_from(const JsonValue& object);

/// True if one of these choices would read the sheet in another way.
bool contradicts(const SheetMapping& said, const SheetReading& reading);

/// "3 balance, 9 total, …".
std::string rows_left_out_text(const SheetReading& reading);

}  // namespace settled
