// Reads a small JSON text into a tree. For values that are kept as JSON, such as records. The API reads the
// bodies of requests with http/json/json_tree.hpp, which is faster and names the error in a bad text.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct JsonValue {
  enum class Kind { null, boolean, number, text, array, object };
  Kind kind = Kind::null;
  std::string name;              // of a member of an object
  std::string text;              // a text without its quotes and escapes; a number or a boolean as written
  std::vector<JsonValue> below;  // items of an array, members of an object

  /// The member of an object; null: there is none.
  const JsonValue* member(std::string_view name) const;
};
/// "a string", "an object": for error texts.
std::string_view to_string(JsonValue::Kind kind);

/// Returns nothing if the text is not JSON, or is nested deeper than 32 levels.
std::optional<JsonValue> json_value_from(std::string_view text);

}  // namespace settled
