// A JSON text as a checked tree: valid UTF-8, no key twice, not too deep, numbers kept as their digits.
// simdjson does the reading; what it leaves open is closed here.
#pragma once
#include "text/text.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

enum class JsonKind : std::uint8_t { null, boolean, number, text, array, object };

struct JsonValue {
  using Kind = JsonKind;
  Kind kind = Kind::null;
  std::string name;              // of a member of an object
  std::string text;              // a text without its quotes and escapes; a number or a boolean as written
  std::vector<JsonValue> below;  // items of an array, members of an object

  /// The member of an object; null: there is none.
  const JsonValue* member(std::string_view name) const;
};
/// "a string", for an error text.
Text name_of(JsonKind kind);

inline constexpr int json_depth_max = 32;
inline constexpr std::size_t json_elements_max = 10'000;  // of one array or object

struct JsonFault {
  enum class Kind : std::uint8_t { malformed, nul_character, scalar };
  Kind kind = Kind::malformed;
  Text detail, allowed;
  std::string pointer = {};
};
struct JsonRead {
  std::optional<JsonValue> value;  // nothing: see the fault
  JsonFault fault = {};
};

enum class JsonOrigin : std::uint8_t {
  request,  // no key twice, and at most json_elements_max
  other,    // a record of ours, or the answer of another system: we take it as it comes
};
/// Reads an object or an array. `text` may be moved in memory: the reader needs room behind it.
JsonRead read_json(std::string& text, JsonOrigin origin);
/// Also reads a single value. Nothing: the text is not JSON, or is nested too deep.
std::optional<JsonValue> json_value_from(std::string_view text);

/// The value again as JSON: no blanks, one spelling per string, numbers as written.
std::string json_text(const JsonValue& value);

/// True if both are JSON, and differ at most in the order of members.
bool is_same_json(std::string one, std::string other);

/// "/orders/3" + "a/b" is "/orders/3/a~1b"; long names are cut.
std::string pointer_below(std::string_view pointer, std::string_view name);

}  // namespace settled
