#include "text/json/json_rewrite.hpp"

#include "text/json/json_text.hpp"
#include "text/json/json_tree.hpp"

namespace settled {
namespace {
bool says_nothing(std::string_view key) {
  return key == "number" || key == "no" || key == "numero" || key == "value";
}

void append_rewritten(std::string& out, const JsonTree& tree, std::uint32_t at, std::string_view name,
                      const ChangeJsonValue& change) {
  const JsonNode& node = tree[at];
  if (node.kind == JsonKind::null || node.kind == JsonKind::boolean) return append_json(out, tree, at);
  if (node.kind == JsonKind::text || node.kind == JsonKind::number) {
    std::string value(node.text);
    change(name, value);
    return value == node.text ? append_json(out, tree, at) : append_json_string(out, value);
  }
  const bool object = node.kind == JsonKind::object;
  out += object ? '{' : '[';
  for (auto child = at + 1; child < node.end; child = tree[child].end) {
    if (child > at + 1) out += ',';
    if (object) {
      append_json_string(out, tree[child].key);
      out += ':';
    }
    append_rewritten(out, tree, child, object && !says_nothing(tree[child].key) ? tree[child].key : name,
                     change);
  }
  out += object ? '}' : ']';
}
}  // namespace

std::optional<std::string> rewritten_json(std::string json, const ChangeJsonValue& change) {
  const JsonTree* tree = read_json(json, JsonOrigin::other).tree;
  if (!tree) return std::nullopt;
  std::string out;
  out.reserve(json.size());
  append_rewritten(out, *tree, 0, "", change);
  return out;
}
}  // namespace settled
