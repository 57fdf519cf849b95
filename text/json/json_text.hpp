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

/// Writes one JSON object, member by member. A member goes into the innermost object that is open.
class JsonObject {
 public:
  using Name = std::string_view;

  JsonObject() : JsonObject(400) {}
  explicit JsonObject(std::size_t expected_bytes);
  /// Goes on with an object that was done.
  static JsonObject reopened(std::string object);

  JsonObject& text(Name name, std::string_view value);
  JsonObject& text_if_given(Name name, std::string_view value) {
    return value.empty() ? *this : text(name, value);
  }
  JsonObject& text_or_null(Name name, std::string_view value) {
    return value.empty() ? raw(name, "null") : text(name, value);
  }
  JsonObject& number(Name name, std::int64_t value) { return raw(name, std::to_string(value)); }
  JsonObject& flag(Name name, bool value) { return raw(name, value ? "true" : "false"); }
  JsonObject& time(Name name, Micros value);
  JsonObject& raw(Name name, std::string_view json);
  /// `members(item)` writes those of one object.
  JsonObject& list(Name name, auto&& items, const auto& members) {
    open(name, '[');
    for (const auto& item : items) {
      next("{");
      members(item);
      close('}');
    }
    return close(']');
  }

  JsonObject& open(Name name, char bracket) { return raw(name, {&bracket, 1}); }
  /// Members, or an item of the open array, that are JSON already.
  JsonObject& next(std::string_view json);
  JsonObject& close(char bracket);

  std::string_view members() const { return std::string_view(out_).substr(1); }
  std::string done() const& { return out_ + '}'; }
  std::string done() && { return std::move(out_) + '}'; }

 private:
  std::string& begin_member(Name name);

  std::string out_;
};

}  // namespace settled
