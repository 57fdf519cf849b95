// A JSON text as values that own their memory, for records and for the answers of other systems.
// text/json/json_tree.hpp reads it.
#pragma once
#include "text/json/json_tree.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct JsonValue {
  using Kind = JsonKind;
  Kind kind = Kind::null;
  std::string name;              // of a member of an object
  std::string text;              // a text without its quotes and escapes; a number or a boolean as written
  std::vector<JsonValue> below;  // items of an array, members of an object

  /// The member of an object; null: there is none.
  const JsonValue* member(std::string_view name) const;
};
/// "a string", "an object": for error texts.
std::string_view to_string(JsonValue::Kind kind);

/// Returns nothing if the text is not JSON, or is nested too deep.
std::optional<JsonValue> json_value_from(std::string_view text);

}  // namespace settled
