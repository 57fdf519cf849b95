#include "apps/init/config_text.hpp"

#include "config/places.hpp"
#include "runtime/system.hpp"
#include "text/json/json_text.hpp"

#include <fstream>
#include <sysexits.h>

namespace settled {

// TOML has the escapes of JSON.
std::string toml_text(const std::string& text) {
  std::string out = "\"";
  append_json_escaped(out, text);
  return out + '"';
}

std::string toml_list(const std::vector<std::string>& texts) {
  std::string out;
  for (const auto& text : texts) out.append(out.empty() ? "" : ", ").append(toml_text(text));
  return '[' + out + ']';
}

std::string config_text(TomlValues values) {
  const auto sample = share_folder() / "settled.toml";
  std::ifstream in(sample);
  std::string out, section;
  for (std::string line; std::getline(in, line); out.append(line).append(1, '\n')) {
    if (line.starts_with('[')) section = line.substr(1, line.find(']') - 1) + '.';
    const std::size_t begin = line.starts_with('#') ? 1 : 0;
    const auto key = line.substr(begin, line.find(" = ") - begin);
    if (const auto given = values.extract(section + key)) line = key + " = " + given.mapped();
  }
  if (!values.empty())
    throw StartFailure(EX_UNAVAILABLE, sample.string() + " is missing or damaged. Install settled again.");
  return out;
}

}  // namespace settled
