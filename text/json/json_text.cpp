#include "text/json/json_text.hpp"

#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {
void append_json_escaped(std::string& out, std::string_view text) {
  constexpr std::string_view digits = "0123456789abcdef";
  const auto stays = [](char c) {
    const auto byte = static_cast<unsigned char>(c);
    return byte >= 0x20 && byte < 0x7f && c != '"' && c != '\\';
  };
  for (std::size_t i = 0; i < text.size();) {
    const auto plain = std::find_if_not(text.begin() + static_cast<std::ptrdiff_t>(i), text.end(), stays);
    const auto until = static_cast<std::size_t>(plain - text.begin());
    out += text.substr(i, until - i);
    i = until;
    if (i == text.size()) return;
    const auto byte = static_cast<unsigned char>(text[i]);
    if (byte >= 0x80) {
      const auto length = utf8_length(text, i);
      out += length == 0 ? "\xEF\xBF\xBD" : text.substr(i, length);
      i += std::max<std::size_t>(length, 1);
      continue;
    }
    constexpr std::string_view named = "\"\\\n\r\t", names = "\"\\nrt";
    if (const auto at = named.find(text[i]); at != std::string_view::npos)
      (out += '\\') += names[at];
    else
      ((out += "\\u00") += digits[byte >> 4U]) += digits[byte & 15U];
    ++i;
  }
}

void append_json_string(std::string& out, std::string_view text) {
  out += '"';
  append_json_escaped(out, text);
  out += '"';
}

void append_json_time(std::string& out, std::int64_t micros) {
  if (micros == 0) {
    out += "null";
    return;
  }
  ((out += '"') += rfc3339(micros)) += '"';
}

JsonObject::JsonObject(std::size_t expected_bytes) {
  out_.reserve(expected_bytes);
  out_ += '{';
}

JsonObject JsonObject::reopened(std::string object) {
  JsonObject again(0);
  again.out_ = std::move(object);
  again.out_.pop_back();
  return again;
}

JsonObject& JsonObject::next(std::string_view json) {
  if (out_.back() != '{' && out_.back() != '[') out_ += ',';
  out_ += json;
  return *this;
}

std::string& JsonObject::begin_member(Name name) {
  append_json_string(next({}).out_, name);
  return out_ += ':';
}

JsonObject& JsonObject::text(Name name, std::string_view value) {
  append_json_string(begin_member(name), value);
  return *this;
}

JsonObject& JsonObject::time(Name name, Micros value) {
  append_json_time(begin_member(name), value);
  return *this;
}

JsonObject& JsonObject::raw(Name name, std::string_view json) {
  begin_member(name) += json;
  return *this;
}

JsonObject& JsonObject::close(char bracket) {
  out_ += bracket;
  return *this;
}

std::string json_string(std::string_view text) {
  std::string json;
  append_json_string(json, text);
  return json;
}
}  // namespace settled
