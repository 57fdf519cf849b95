#include "text/json/json_value.hpp"

#include <algorithm>
#include <cstdint>

namespace settled {
namespace {
JsonValue value_at(const JsonTree& tree, std::uint32_t index) {
  const JsonNode& node = tree[index];
  JsonValue value{
      node.kind, std::string(node.key), std::string(node.kind == JsonKind::null ? "" : node.text), {}};
  for (auto i = index + 1; i < node.end; i = tree[i].end) value.below.push_back(value_at(tree, i));
  return value;
}
}  // namespace

const JsonValue* JsonValue::member(std::string_view wanted) const {
  const auto at =
      std::find_if(below.begin(), below.end(), [&](const auto& one) { return one.name == wanted; });
  return kind == Kind::object && at != below.end() ? &*at : nullptr;
}

std::string_view to_string(JsonValue::Kind kind) {
  switch (kind) {
    case JsonValue::Kind::null:
      return "null";
    case JsonValue::Kind::boolean:
      return "a boolean";
    case JsonValue::Kind::number:
      return "a number";
    case JsonValue::Kind::text:
      return "a string";
    case JsonValue::Kind::array:
      return "an array";
    case JsonValue::Kind::object:
      return "an object";
  }
  return "";
}

std::optional<JsonValue> json_value_from(std::string_view text) {
  // The reader takes no single value, so that one gets brackets.
  const auto first = text.find_first_not_of(" \t\r\n");
  const bool single = first == text.npos || (text[first] != '{' && text[first] != '[');
  std::string whole = single ? '[' + std::string(text) + ']' : std::string(text);
  const JsonTree* tree = read_json(whole, JsonOrigin::other).tree;
  if (!tree || (single && tree->size() != 2)) return std::nullopt;
  return value_at(*tree, single ? 1 : 0);
}
}  // namespace settled
