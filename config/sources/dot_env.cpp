#include "config/sources/dot_env.hpp"

#include "text/encoding/encodings.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <utility>

namespace settled {
namespace {

bool is_name(std::string_view text) {
  return !text.empty() && !(text[0] >= '0' && text[0] <= '9') && std::ranges::all_of(text, [](char c) {
    return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_';
  });
}

/// With '\n' at the end of each line.
std::string text_of_file(std::istream& in) {
  const std::string bytes{std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>()};
  auto text = Utf8From(encoding_by_start(bytes)).convert(bytes);
  if (text.starts_with(byte_order_mark)) text.erase(0, byte_order_mark.size());
  std::string lines;
  for (std::size_t at = 0; at < text.size(); ++at)
    if (text.compare(at, 2, "\r\n") != 0) lines += text[at] == '\r' ? '\n' : text[at];
  return lines + '\n';
}

/// Takes the first line out of `rest`.
std::string_view take_line(std::string_view& rest) {
  const auto line = rest.substr(0, rest.find('\n'));
  rest.remove_prefix(std::min(rest.size(), line.size() + 1));
  return line;
}

/// Takes a value in quotes out of `rest`, with its comment. It may have several lines, as a key in PEM has.
/// Nothing: the quote is not closed.
std::optional<std::string_view> take_quoted(std::string_view& rest) {
  for (auto end = rest.find(rest[0], 1); end != rest.npos; end = rest.find(rest[0], end + 1)) {
    auto after = rest.substr(end + 1);
    const auto behind = take_line(after);
    const auto comment = trimmed(behind);
    if (comment.empty() || (comment[0] == '#' && behind[0] != '#'))
      return std::exchange(rest, after).substr(1, end - 1);
    // In a later line, it opens the value of another variable.
    if (rest.find('\n') < end) break;
  }
  return std::nullopt;
}

/// Takes the value that begins `rest`, and the end of its line.
std::optional<std::string_view> take_value(std::string_view& rest) {
  const auto before = rest;
  rest.remove_prefix(rest.find_first_not_of(" \t"));
  if (rest[0] == '"' || rest[0] == '\'') {
    const auto value = take_quoted(rest);
    if (!value) take_line(rest);
    return value;
  }
  rest = before;
  const auto line = take_line(rest);
  return trimmed(line.substr(0, std::min(line.find(" #"), line.find("\t#"))));
}
}  // namespace

void add_dot_env(std::istream& in, const std::string& name, Variables& variables,
                 std::vector<std::string>& problems) {
  const auto text = text_of_file(in);
  std::map<std::string_view, std::string_view> last;
  std::ptrdiff_t number = 1;
  for (std::string_view rest = text; !rest.empty();) {
    const auto from_line = rest;
    const auto line = take_line(rest);
    const auto equals = line.find('=');
    auto variable = trimmed(line.substr(0, equals));
    if (variable.starts_with("export ") || variable.starts_with("export\t"))
      variable = trimmed(variable.substr(7));
    std::optional<std::string_view> value;
    if (equals != line.npos && is_name(variable)) {
      rest = from_line.substr(equals + 1);
      value = take_value(rest);
    }
    if (value)
      last[variable] = *value;
    else if (!trimmed(line).empty() &&
             !trimmed(line).starts_with('#'))  // Not the line itself: it may hold a secret.
      problems.push_back(name + ':' + std::to_string(number) + ": this line is not NAME=value.");
    number += std::ranges::count(from_line.substr(0, from_line.size() - rest.size()), '\n');
  }
  for (const auto& [variable, value] : last)
    if (!value.empty()) variables.emplace(variable, value);
}
}  // namespace settled
