#include "text/json/json_rewrite.hpp"

#include "text/json/json_value.hpp"

namespace settled {
namespace {
bool says_nothing(std::string_view key) {
  return key == "number" || key == "no" || key == "numero" || key == "value";
}

void rewrite(JsonValue& value, std::string_view name, const ChangeJsonValue& change) {
  for (JsonValue& one : value.below)
    rewrite(one, value.kind == JsonKind::object && !says_nothing(one.name) ? one.name : name, change);
  if (value.kind != JsonKind::text && value.kind != JsonKind::number) return;
  const std::string before = value.text;
  change(name, value.text);
  if (value.text != before) value.kind = JsonKind::text;
}
}  // namespace

std::optional<std::string> rewritten_json(std::string json, const ChangeJsonValue& change) {
  auto value = read_json(json, JsonOrigin::other).value;
  if (!value) return std::nullopt;
  rewrite(*value, "", change);
  return json_text(*value);
}
}  // namespace settled
