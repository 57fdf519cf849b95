#include "domain/access/masking.hpp"

#include "domain/access/access.hpp"
#include "domain/written/written_phone.hpp"
#include "text/json/json_text.hpp"
#include "text/json/json_value.hpp"

namespace settled {
namespace {
void append_masked(std::string& out, const JsonValue& value, bool of_a_client) {
  using Kind = JsonValue::Kind;
  if (value.kind == Kind::text) {
    // A long amount can look like a number, too. Only lists and texts with a plus have numbers.
    const auto phone = any_phone_from(value.name.empty() || value.text.starts_with('+') ? value.text : "");
    append_json_string(out, phone                                 ? phone.masked()
                            : of_a_client && value.name == "name" ? masked_name(value.text)
                                                                  : value.text);
    return;
  }
  if (value.kind != Kind::object && value.kind != Kind::array) {
    out += value.kind == Kind::null ? "null" : value.text;
    return;
  }
  const bool object = value.kind == Kind::object;
  out += object ? '{' : '[';
  for (const JsonValue& part : value.below) {
    if (part.name == "digest") continue;
    if (out.back() != '{' && out.back() != '[') out += ',';
    if (object) {
      append_json_string(out, part.name);
      out += ':';
    }
    append_masked(out, part, of_a_client);
  }
  out += object ? '}' : ']';
}
}  // namespace

std::string masked_name(std::string_view name) {
  std::string out;
  for (std::size_t at = name.find_first_not_of(' '); at < name.size();
       at = name.find_first_not_of(' ', name.find(' ', at))) {
    std::size_t size = 1;
    while (at + size < name.size() && (static_cast<unsigned char>(name[at + size]) & 0xC0U) == 0x80U) ++size;
    out.append(out.empty() ? "" : " ").append(name.substr(at, size)).append("***");
  }
  return out;
}

std::string masked_value(std::string_view kind, const std::string& value) {
  std::string out;
  append_masked(out, json_value_from(value).value_or(JsonValue{}), kind == client_type.name);
  return out;
}
}  // namespace settled
