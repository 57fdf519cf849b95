#include "text/json/json_tree.hpp"

#include "text/catalogue/general.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"

#include <simdjson.h>

#include <algorithm>
#include <array>
#include <optional>
#include <unordered_set>
#include <utility>

namespace settled {
namespace {
namespace od = simdjson::ondemand;

bool digit(char c) { return c >= '0' && c <= '9'; }

// RFC 8259: -?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]+)?
bool is_json_number(std::string_view s) {
  std::size_t i = 0;
  const auto digits = [&] {
    const auto start = i;
    while (i < s.size() && digit(s[i])) ++i;
    return i > start;
  };
  if (i < s.size() && s[i] == '-') ++i;
  if (i < s.size() && s[i] == '0') {
    ++i;
  } else if (!digits()) {
    return false;
  }
  if (i < s.size() && s[i] == '.') {
    ++i;
    if (!digits()) return false;
  }
  if (i < s.size() && (s[i] == 'e' || s[i] == 'E')) {
    ++i;
    if (i < s.size() && (s[i] == '+' || s[i] == '-')) ++i;
    if (!digits()) return false;
  }
  return i == s.size();
}

class TreeReader {
 public:
  TreeReader(JsonTree& tree, JsonOrigin origin) : tree_(tree), strict_(origin == JsonOrigin::request) {}

  bool read(od::value value, std::string_view key, int depth) {
    od::json_type type{};
    if (value.type().get(type)) return scalar_garbage(value);
    const auto index = static_cast<std::uint32_t>(tree_.size());
    JsonNode& node = tree_.emplace_back();
    node.key = key;
    bool ok = true;
    switch (type) {
      case od::json_type::object:
        node.kind = JsonKind::object;
        ok = object(value, index, depth);
        break;
      case od::json_type::array:
        node.kind = JsonKind::array;
        ok = array(value, depth);
        break;
      case od::json_type::string:
        node.kind = JsonKind::text;
        ok = text(value, node);
        break;
      default:
        ok = scalar(value, node);
    }
    tree_[index].end = static_cast<std::uint32_t>(tree_.size());
    return ok;
  }

  JsonFault fault() {
    JsonFault r = error_ ? std::move(*error_) : malformed(say_request("not_json"));
    for (auto step = path_.rbegin(); step != path_.rend(); ++step)
      r.pointer = pointer_below(r.pointer, *step);
    return r;
  }

 private:
  static JsonFault malformed(Text detail) {
    return {JsonFault::Kind::malformed, std::move(detail), say_request("json_form")};
  }
  bool fail(JsonFault fault) {
    if (!error_) error_ = std::move(fault);
    return false;
  }
  bool fail(simdjson::error_code code) {
    return fail(malformed(code == simdjson::UTF8_ERROR ? say_request("body_not_utf8")
                                                       : say_request("not_json_because", what(code))));
  }
  static Text what(simdjson::error_code code) {
    switch (code) {
      case simdjson::STRING_ERROR:
        return say_request("json_bad_escape");
      case simdjson::UNESCAPED_CHARS:
        return say_request("json_raw_control");
      case simdjson::UNCLOSED_STRING:
        return say_request("json_open_string");
      case simdjson::EMPTY:
        return say_request("body_empty");
      case simdjson::INCOMPLETE_ARRAY_OR_OBJECT:
        return say_request("json_open_object");
      default:
        return say_request("json_misplaced");
    }
  }
  // What stands in the way of `name` is known only when an error comes up through it.
  bool below(std::string_view name, bool ok) {
    if (!ok) path_.emplace_back(name);
    return ok;
  }
  bool deeper(int depth) {
    return depth <= json_depth_max || fail(malformed(say_request("json_too_deep", json_depth_max)));
  }

  bool object(od::value value, std::uint32_t index, int depth) {
    if (!deeper(depth)) return false;
    od::object fields;
    if (const auto error = value.get_object().get(fields)) return fail(error);
    std::size_t count = 0;
    std::unordered_set<std::string_view> many;
    for (auto each : fields) {
      od::field field;
      if (const auto error = std::move(each).get(field)) return fail(error);
      std::string_view key;
      if (const auto error = field.unescaped_key().get(key)) return fail(error);
      if (!below(key, without_nul(key) && (!strict_ || first_of_its_name(key, index, count, many))))
        return false;
      if (++count > json_elements_max && strict_) return fail(too_many());
      if (!below(key, read(field.value(), key, depth + 1))) return false;
    }
    return true;
  }

  bool array(od::value value, int depth) {
    if (!deeper(depth)) return false;
    od::array elements;
    if (const auto error = value.get_array().get(elements)) return fail(error);
    std::size_t count = 0;
    for (auto each : elements) {
      od::value element;
      if (const auto error = each.get(element)) return fail(error);
      if (count == json_elements_max && strict_) return fail(too_many());
      if (!read(element, {}, depth + 1)) return below(std::to_string(count), false);
      ++count;
    }
    return true;
  }

  static JsonFault too_many() { return malformed(say_request("json_too_many", json_elements_max)); }

  bool first_of_its_name(std::string_view key, std::uint32_t index, std::size_t count,
                         std::unordered_set<std::string_view>& many) {
    constexpr std::size_t few = 16;
    bool fresh = true;
    if (count < few) {
      for (auto i = index + 1; i < tree_.size(); i = tree_[i].end) fresh = fresh && tree_[i].key != key;
    } else {
      if (many.empty())
        for (auto i = index + 1; i < tree_.size(); i = tree_[i].end) many.insert(tree_[i].key);
      fresh = many.insert(key).second;
    }
    return fresh || fail(malformed(say_request("json_key_twice")));
  }

  bool without_nul(std::string_view s) {
    if (s.find('\0') == std::string_view::npos) return true;
    return fail({JsonFault::Kind::nul_character, say("nul_character"), say("any_other_character")});
  }

  bool text(od::value value, JsonNode& node) {
    if (const auto error = value.get_string().get(node.text)) return fail(error);
    return without_nul(node.text);
  }

  bool scalar(od::value value, JsonNode& node) {
    const auto token = trimmed(value.raw_json_token());
    node.text = token;
    if (token == "null") {
      node.kind = JsonKind::null;
    } else if (token == "true" || token == "false") {
      node.kind = JsonKind::boolean;
      node.truth = token == "true";
    } else if (is_json_number(token)) {
      node.kind = JsonKind::number;
    } else {
      return not_a_value(token);
    }
    return true;
  }
  bool scalar_garbage(od::value value) { return not_a_value(trimmed(value.raw_json_token())); }
  bool not_a_value(std::string_view token) {
    if (token.empty()) return fail(malformed(say_request("body_cut")));
    return fail(malformed(say_request("not_a_json_value", excerpt(token))));
  }

  JsonTree& tree_;
  const bool strict_;
  std::optional<JsonFault> error_;
  std::vector<std::string> path_;  // from the inside out
};

JsonFault not_json(simdjson::error_code code) {
  auto detail =
      code == simdjson::EMPTY             ? say_request("body_empty")
      : code == simdjson::UTF8_ERROR      ? say_request("body_not_utf8")
      : code == simdjson::UNCLOSED_STRING ? say_request("not_json_because", say_request("json_open_string"))
      : code == simdjson::UNESCAPED_CHARS ? say_request("not_json_because", say_request("json_raw_control"))
                                          : say_request("not_json_because", say_request("json_open_or_more"));
  return {JsonFault::Kind::malformed, std::move(detail), say_request("json_form")};
}
}  // namespace

JsonRead read_json(std::string& text, JsonOrigin origin) {
  // One for each origin: a record may be read while the tree of a request is in use.
  thread_local std::array<std::pair<od::parser, JsonTree>, 2> readers;
  auto& [parser, tree] = readers.at(static_cast<std::size_t>(origin));
  tree.clear();
  text.reserve(text.size() + simdjson::SIMDJSON_PADDING);
  od::document document;
  if (const auto error = parser.iterate(text.data(), text.size(), text.capacity()).get(document))
    return {nullptr, not_json(error)};
  bool is_scalar = false;
  if (const auto error = document.is_scalar().get(is_scalar)) return {nullptr, not_json(error)};
  if (is_scalar)
    return {nullptr,
            JsonFault{JsonFault::Kind::scalar, say_request("body_scalar"), say_request("json_object_form")}};
  od::value root;
  if (const auto error = document.get_value().get(root)) return {nullptr, not_json(error)};
  TreeReader reader(tree, origin);
  if (!reader.read(root, {}, 1)) return {nullptr, reader.fault()};
  const char* rest = nullptr;
  if (document.current_location().get(rest) == simdjson::SUCCESS)
    return {nullptr,
            JsonFault{JsonFault::Kind::malformed, say_request("body_goes_on"), say_request("one_document")}};
  return {&tree};
}

namespace {
std::string with_sorted_members(const JsonTree& tree, std::uint32_t index) {
  const JsonNode& node = tree[index];
  std::string out;
  if (node.kind != JsonKind::object && node.kind != JsonKind::array) {
    append_json(out, tree, index);
    return out;
  }
  std::vector<std::string> parts;
  for (auto i = index + 1; i < node.end; i = tree[i].end) {
    append_json_string(parts.emplace_back(), tree[i].key);
    parts.back() += with_sorted_members(tree, i);
  }
  if (node.kind == JsonKind::object) std::ranges::sort(parts);
  out += node.kind == JsonKind::object ? '{' : '[';
  for (const auto& part : parts) out.append(part).append(",");
  return out + ']';
}
}  // namespace

bool is_same_json(std::string one, std::string other) {
  const auto sorted = [](std::string& text) {
    const JsonTree* tree = read_json(text, JsonOrigin::other).tree;
    return tree ? with_sorted_members(*tree, 0) : std::string();
  };
  const auto first = sorted(one);
  return !first.empty() && first == sorted(other);
}

void append_json(std::string& out, const JsonTree& tree, std::uint32_t index) {
  const JsonNode& node = tree[index];
  switch (node.kind) {
    case JsonKind::null:
    case JsonKind::boolean:
    case JsonKind::number:
      out += node.text;
      return;
    case JsonKind::text:
      append_json_string(out, node.text);
      return;
    case JsonKind::array:
    case JsonKind::object:
      break;
  }
  const bool object = node.kind == JsonKind::object;
  out += object ? '{' : '[';
  for (auto i = index + 1; i < node.end; i = tree[i].end) {
    if (i != index + 1) out += ',';
    if (object) {
      append_json_string(out, tree[i].key);
      out += ':';
    }
    append_json(out, tree, i);
  }
  out += object ? '}' : ']';
}

std::string pointer_below(std::string_view pointer, std::string_view name) {
  constexpr std::size_t longest = 64;
  std::string text(pointer);
  text += '/';
  for (const char c : name.substr(0, longest)) {
    if (c == '~') {
      text += "~0";
    } else if (c == '/') {
      text += "~1";
    } else {
      text += c;
    }
  }
  if (name.size() > longest) text += "…";
  return text;
}
}  // namespace settled
