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

void append_json_name(std::string& out, std::string_view name) {
  if (!out.empty() && out.back() != '{' && out.back() != '[') out += ',';
  append_json_string(out, name);
  out += ':';
}

void append_json_nullable(std::string& out, std::string_view name, std::string_view text) {
  append_json_name(out, name);
  if (text.empty()) {
    out += "null";
  } else {
    append_json_string(out, text);
  }
}

void append_json_bool(std::string& out, std::string_view name, bool value) {
  append_json_name(out, name);
  out += value ? "true" : "false";
}

void append_json_number(std::string& out, std::string_view name, std::int64_t value) {
  append_json_name(out, name);
  out += std::to_string(value);
}

void append_json_time(std::string& out, std::string_view name, std::int64_t micros) {
  append_json_name(out, name);
  append_json_time(out, micros);
}

JsonObject& JsonObject::text(std::string_view name, std::string_view value) {
  append_json_member(out_, name, value);
  return *this;
}

JsonObject& JsonObject::number(std::string_view name, std::int64_t value) {
  append_json_number(out_, name, value);
  return *this;
}

JsonObject& JsonObject::raw(std::string_view name, std::string_view json) {
  append_json_name(out_, name);
  out_ += json;
  return *this;
}

std::string json_string(std::string_view text) {
  std::string json;
  append_json_string(json, text);
  return json;
}
}  // namespace settled
