#include "text/json/json_value.hpp"

#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <cstdint>

namespace settled {
namespace {
constexpr int depth_max = 32;

bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// Each function reads one part from `at` on, and returns false if it is not there.
class Reader {
 public:
  explicit Reader(std::string_view text) : text_(text) {}

  bool value(JsonValue& out, int depth) {
    blanks();
    if (at_ == text_.size() || depth > depth_max) return false;
    switch (text_[at_]) {
      case '{':
        return list(out, JsonValue::Kind::object, '}', depth);
      case '[':
        return list(out, JsonValue::Kind::array, ']', depth);
      case '"':
        out.kind = JsonValue::Kind::text;
        return string(out.text);
      case 't':
        return word(out, JsonValue::Kind::boolean, "true");
      case 'f':
        return word(out, JsonValue::Kind::boolean, "false");
      case 'n':
        return word(out, JsonValue::Kind::null, "null");
      default:
        return number(out);
    }
  }
  bool at_end() {
    blanks();
    return at_ == text_.size();
  }

 private:
  void blanks() { at_ = std::min(text_.find_first_not_of(" \t\r\n", at_), text_.size()); }
  bool take(char c) {
    if (at_ == text_.size() || text_[at_] != c) return false;
    ++at_;
    return true;
  }

  bool word(JsonValue& out, JsonValue::Kind kind, std::string_view word) {
    if (!text_.substr(at_).starts_with(word)) return false;
    out.kind = kind;
    if (kind == JsonValue::Kind::boolean) out.text = word;
    at_ += word.size();
    return true;
  }

  bool digits() {
    const auto from = at_;
    while (at_ < text_.size() && is_digit(text_[at_])) ++at_;
    return at_ > from;
  }
  bool number(JsonValue& out) {
    const auto from = at_;
    take('-');
    if (take('0') ? false : !digits()) return false;
    if (take('.') && !digits()) return false;
    if (take('e') || take('E')) {
      if (!take('+')) take('-');
      if (!digits()) return false;
    }
    out.kind = JsonValue::Kind::number;
    out.text = text_.substr(from, at_ - from);
    return true;
  }

  bool hex4(std::uint32_t& code) {
    code = 0;
    for (int i = 0; i < 4; ++i, ++at_) {
      const char c = at_ < text_.size() ? text_[at_] : ' ';
      const int digit = is_digit(c)            ? c - '0'
                        : c >= 'a' && c <= 'f' ? c - 'a' + 10
                        : c >= 'A' && c <= 'F' ? c - 'A' + 10
                                               : -1;
      if (digit < 0) return false;
      code = code << 4 | static_cast<std::uint32_t>(digit);
    }
    return true;
  }
  bool escape(std::string& out) {
    if (at_ == text_.size()) return false;
    const char c = text_[at_++];
    constexpr std::string_view names = "\"\\/bfnrt", means = "\"\\/\b\f\n\r\t";
    if (const auto known = names.find(c); known != std::string_view::npos) {
      out += means[known];
      return true;
    }
    std::uint32_t code = 0, low = 0;
    if (c != 'u' || !hex4(code) || code == 0) return false;
    if (code >= 0xD800 && code < 0xDC00) {  // the first half of a pair
      if (!take('\\') || !take('u') || !hex4(low) || low < 0xDC00 || low > 0xDFFF) return false;
      code = 0x10000 + ((code - 0xD800) << 10) + (low - 0xDC00);
    } else if (code >= 0xDC00 && code < 0xE000) {
      return false;
    }
    append_utf8(out, static_cast<char32_t>(code));
    return true;
  }
  bool string(std::string& out) {
    if (!take('"')) return false;
    while (at_ < text_.size()) {
      const char c = text_[at_++];
      if (c == '"') return true;
      if (static_cast<unsigned char>(c) < 0x20) return false;
      if (c != '\\')
        out += c;
      else if (!escape(out))
        return false;
    }
    return false;
  }

  bool list(JsonValue& out, JsonValue::Kind kind, char end, int depth) {
    out.kind = kind;
    ++at_;
    blanks();
    if (take(end)) return true;
    do {
      JsonValue& item = out.below.emplace_back();
      if (kind == JsonValue::Kind::object) {
        blanks();
        if (!string(item.name)) return false;
        blanks();
        if (!take(':')) return false;
      }
      if (!value(item, depth + 1)) return false;
      blanks();
    } while (take(','));
    return take(end);
  }

  std::string_view text_;
  std::size_t at_ = 0;
};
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
  Reader reader(text);
  JsonValue value;
  if (!valid_utf8(text) || !reader.value(value, 1) || !reader.at_end()) return std::nullopt;
  return value;
}
}  // namespace settled
