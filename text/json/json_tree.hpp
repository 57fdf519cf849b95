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

struct JsonNode {
  JsonKind kind = JsonKind::null;
  bool truth = false;
  std::uint32_t end = 0;  // index after the last node below this one: the next sibling
  std::string_view key;   // within an object
  std::string_view text;  // of a text, unescaped; of a number, its digits as written
};

/// Nodes in the order of the document; the first child of `i` is `i + 1`. The views live until the next text
/// is read in the same way on the same thread.
using JsonTree = std::vector<JsonNode>;

inline constexpr int json_depth_max = 32;
inline constexpr std::size_t json_elements_max = 10'000;  // of one array or object

struct JsonFault {
  enum class Kind : std::uint8_t { malformed, nul_character, scalar };
  Kind kind = Kind::malformed;
  Text detail, allowed;
  std::string pointer = {};
};
struct JsonRead {
  const JsonTree* tree = nullptr;  // null: see the fault
  JsonFault fault = {};
};

enum class JsonOrigin : std::uint8_t {
  request,  // no key twice, and at most json_elements_max
  other,    // a record of ours, or the answer of another system: we take it as it comes
};
/// Reads an object or an array. `text` may be moved in memory: the reader needs room behind it.
JsonRead read_json(std::string& text, JsonOrigin origin);

/// The node again as JSON: no blanks, one spelling per string, numbers as written.
void append_json(std::string& out, const JsonTree& tree, std::uint32_t node);

/// True if both are JSON, and differ at most in the order of members.
bool is_same_json(std::string one, std::string other);

/// "/orders/3" + "a/b" is "/orders/3/a~1b"; long names are cut.
std::string pointer_below(std::string_view pointer, std::string_view name);

}  // namespace settled
