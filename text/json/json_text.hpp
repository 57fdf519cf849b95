// Writes JSON: escapes strings, and formats times as RFC 3339.
#pragma once
#include "text/time.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// Appends `text` as a JSON string with its quotes. Bytes that are not UTF-8 become U+FFFD, so that every
/// text of a client can be shown.
void append_json_string(std::string& out, std::string_view text);

/// The same without quotes.
void append_json_escaped(std::string& out, std::string_view text);
/// Appends a quoted RFC 3339 time in UTC with microseconds, or null for 0.
void append_json_time(std::string& out, Micros at);

/// Appends `,"name":`. There is no comma after an opening brace or bracket.
void append_json_name(std::string& out, std::string_view name);

/// Each function appends one member: a text, or null if it is empty; a boolean; a number; a time as above.
void append_json_nullable(std::string& out, std::string_view name, std::string_view text);
void append_json_bool(std::string& out, std::string_view name, bool value);
void append_json_number(std::string& out, std::string_view name, std::int64_t value);
void append_json_time(std::string& out, std::string_view name, Micros at);

inline void append_json_member(std::string& out, std::string_view name, std::string_view text) {
  append_json_name(out, name);
  append_json_string(out, text);
}

/// `write(item)` returns the JSON of one item.
template <class Items, class Write>
std::string json_array(const Items& items, Write write) {
  std::string json = "[";
  for (const auto& item : items) json += (json.size() > 1 ? "," : "") + write(item);
  return json + ']';
}

std::string json_string(std::string_view text);
inline std::string json_strings(const std::vector<std::string>& texts) {
  return json_array(texts, json_string);
}

/// Writes one JSON object, member by member.
class JsonObject {
 public:
  JsonObject& text(std::string_view name, std::string_view value);
  JsonObject& number(std::string_view name, std::int64_t value);
  JsonObject& raw(std::string_view name, std::string_view json);
  std::string done() { return out_ + '}'; }

 private:
  std::string out_ = [] {
    std::string text;
    text.reserve(400);
    return text += '{';
  }();
};

}  // namespace settled
