#include "config/dot_env.hpp"

#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {

bool is_name(std::string_view text) {
  return !text.empty() && !(text[0] >= '0' && text[0] <= '9') && std::ranges::all_of(text, [](char c) {
    return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_';
  });
}
}  // namespace

void add_dot_env(std::istream& in, const std::string& name, Variables& variables,
                 std::vector<std::string>& problems) {
  std::string text;
  for (int number = 1; std::getline(in, text); ++number) {
    auto line = trimmed(text);
    if (line.empty() || line[0] == '#') continue;
    if (line.starts_with("export ")) line = trimmed(line.substr(7));
    const auto equals = line.find('=');
    const auto variable = line.substr(0, std::min(equals, line.size()));
    auto value = equals == std::string_view::npos ? std::string_view() : trimmed(line.substr(equals + 1));
    const bool quoted = !value.empty() && (value[0] == '"' || value[0] == '\'');
    const bool closed = quoted && value.size() > 1 && value.back() == value[0];
    if (equals == std::string_view::npos || !is_name(variable) || (quoted && !closed)) {
      // Not the line itself: it may hold a secret.
      problems.push_back(name + ':' + std::to_string(number) + ": this line is not NAME=value.");
      continue;
    }
    if (quoted)
      value = value.substr(1, value.size() - 2);
    else
      value = trimmed(value.substr(0, value.find(" #")));
    if (!value.empty()) variables.emplace(variable, value);
  }
}
}  // namespace settled
