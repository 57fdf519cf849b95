#include "text/json/json_value.hpp"

#include "text/catalogue/general.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"

#include <simdjson.h>

#include <algorithm>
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
  explicit TreeReader(JsonOrigin origin) : strict_(origin == JsonOrigin::request) {}

  bool read(od::value value, JsonValue& node, int depth) {
    od::json_type type{};
    if (value.type().get(type)) return scalar_garbage(value);
    switch (type) {
      case od::json_type::object:
        node.kind = JsonKind::object;
        return object(value, node.below, depth);
      case od::json_type::array:
        node.kind = JsonKind::array;
        return array(value, node.below, depth);
      case od::json_type::string:
        node.kind = JsonKind::text;
        return text(value, node);
      default:
        return scalar(value, node);
    }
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

  bool object(od::value value, std::vector<JsonValue>& members, int depth) {
    if (!deeper(depth)) return false;
    od::object fields;
    if (const auto error = value.get_object().get(fields)) return fail(error);
    std::unordered_set<std::string> many;
    for (auto each : fields) {
      od::field field;
      if (const auto error = std::move(each).get(field)) return fail(error);
      std::string_view key;
      if (const auto error = field.unescaped_key().get(key)) return fail(error);
      if (!below(key, without_nul(key) && (!strict_ || first_of_its_name(key, members, many)))) return false;
      if (members.size() == json_elements_max && strict_) return fail(too_many());
      members.emplace_back().name = key;
      if (!below(key, read(field.value(), members.back(), depth + 1))) return false;
    }
    return true;
  }

  bool array(od::value value, std::vector<JsonValue>& items, int depth) {
    if (!deeper(depth)) return false;
    od::array elements;
    if (const auto error = value.get_array().get(elements)) return fail(error);
    for (auto each : elements) {
      od::value element;
      if (const auto error = each.get(element)) return fail(error);
      if (items.size() == json_elements_max && strict_) return fail(too_many());
      if (!read(element, items.emplace_back(), depth + 1))
        return below(std::to_string(items.size() - 1), false);
    }
    return true;
  }

  static JsonFault too_many() { return malformed(say_request("json_too_many", json_elements_max)); }

  bool first_of_its_name(std::string_view key, const std::vector<JsonValue>& before,
                         std::unordered_set<std::string>& many) {
    constexpr std::size_t few = 16;
    bool fresh = true;
    if (before.size() < few) {
      fresh = std::ranges::find(before, key, &JsonValue::name) == before.end();
    } else {
      if (many.empty())
        for (const JsonValue& member : before) many.insert(member.name);
      fresh = many.emplace(key).second;
    }
    return fresh || fail(malformed(say_request("json_key_twice")));
  }

  bool without_nul(std::string_view s) {
    if (s.find('\0') == std::string_view::npos) return true;
    return fail({JsonFault::Kind::nul_character, say("nul_character"), say("any_other_character")});
  }

  bool text(od::value value, JsonValue& node) {
    std::string_view unescaped;
    if (const auto error = value.get_string().get(unescaped)) return fail(error);
    node.text = unescaped;
    return without_nul(node.text);
  }

  bool scalar(od::value value, JsonValue& node) {
    const auto token = trimmed(value.raw_json_token());
    if (token == "null") return true;
    node.text = token;
    if (token == "true" || token == "false") {
      node.kind = JsonKind::boolean;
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

void sort_members(JsonValue& value) {
  if (value.kind == JsonKind::object) std::ranges::stable_sort(value.below, {}, &JsonValue::name);
  for (JsonValue& one : value.below) sort_members(one);
}
}  // namespace

JsonRead read_json(std::string& text, JsonOrigin origin) {
  thread_local od::parser parser;
  text.reserve(text.size() + simdjson::SIMDJSON_PADDING);
  od::document document;
  if (const auto error = parser.iterate(text.data(), text.size(), text.capacity()).get(document))
    return {std::nullopt, not_json(error)};
  bool is_scalar = false;
  if (const auto error = document.is_scalar().get(is_scalar)) return {std::nullopt, not_json(error)};
  if (is_scalar)
    return {std::nullopt,
            JsonFault{JsonFault::Kind::scalar, say_request("body_scalar"), say_request("json_object_form")}};
  od::value root;
  if (const auto error = document.get_value().get(root)) return {std::nullopt, not_json(error)};
  JsonValue tree;
  TreeReader reader(origin);
  if (!reader.read(root, tree, 1)) return {std::nullopt, reader.fault()};
  const char* rest = nullptr;
  if (document.current_location().get(rest) == simdjson::SUCCESS)
    return {std::nullopt,
            JsonFault{JsonFault::Kind::malformed, say_request("body_goes_on"), say_request("one_document")}};
  return {std::move(tree)};
}

const JsonValue* JsonValue::member(std::string_view wanted) const {
  const auto at =
      std::find_if(below.begin(), below.end(), [&](const auto& one) { return one.name == wanted; });
  return kind == Kind::object && at != below.end() ? &*at : nullptr;
}

Text name_of(JsonKind kind) {
  switch (kind) {
    case JsonKind::null:
      return say_request("json_null");
    case JsonKind::boolean:
      return say_request("json_boolean");
    case JsonKind::number:
      return say_request("json_number");
    case JsonKind::text:
      return say_request("json_string");
    case JsonKind::array:
      return say_request("json_array");
    case JsonKind::object:
      return say_request("json_object");
  }
  return {};
}

std::optional<JsonValue> json_value_from(std::string_view text) {
  // The reader takes no single value, so that one gets brackets.
  const auto first = text.find_first_not_of(" \t\r\n");
  const bool single = first == text.npos || (text[first] != '{' && text[first] != '[');
  std::string whole = single ? '[' + std::string(text) + ']' : std::string(text);
  auto value = read_json(whole, JsonOrigin::other).value;
  if (!value || !single) return value;
  return value->below.size() == 1 ? std::optional(std::move(value->below.front())) : std::nullopt;
}

bool is_same_json(std::string one, std::string other) {
  auto first = read_json(one, JsonOrigin::other).value, second = read_json(other, JsonOrigin::other).value;
  if (!first || !second) return false;
  sort_members(*first);
  sort_members(*second);
  return json_text(*first) == json_text(*second);
}

std::string json_text(const JsonValue& value) {
  if (value.kind == JsonKind::null) return "null";
  if (value.kind == JsonKind::text) return json_string(value.text);
  if (value.kind == JsonKind::array) return json_array(value.below, json_text);
  if (value.kind != JsonKind::object) return value.text;
  JsonObject object;
  for (const JsonValue& member : value.below) object.raw(member.name, json_text(member));
  return object.done();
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
