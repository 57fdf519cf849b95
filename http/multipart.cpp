#include "http/multipart.hpp"

#include "port/exchange.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::size_t parts_max = 32;
constexpr std::size_t head_max = 4'096;
constexpr std::string_view line_end = "\r\n";

/// The value of `name` in `form-data; name="file"; filename="pay roll.csv"`. Nothing: there is no such
/// parameter.
std::optional<std::string> parameter(std::string_view header, std::string_view name) {
  auto rest = header.substr(std::min(header.find(';'), header.size()));
  while (!rest.empty()) {
    rest = trimmed(rest.substr(1));  // the ';'
    const auto equals = rest.find('=');
    if (equals == rest.npos) return std::nullopt;
    const bool found = same_ignoring_case(trimmed(rest.substr(0, equals)), name);
    rest = trimmed(rest.substr(equals + 1));
    std::string value;
    if (rest.starts_with('"')) {
      std::size_t at = 1;
      for (; at < rest.size() && rest[at] != '"'; ++at) {
        if (rest[at] == '\\' && at + 1 < rest.size()) ++at;
        value += rest[at];
      }
      if (at >= rest.size()) return std::nullopt;  // the quote is never closed
      rest = trimmed(rest.substr(at + 1));
    } else {
      const auto end = std::min(rest.find(';'), rest.size());
      value = trimmed(rest.substr(0, end));
      rest.remove_prefix(end);
    }
    if (found) return value;
    if (!rest.empty() && rest.front() != ';') return std::nullopt;
  }
  return std::nullopt;
}

/// Reads the headers of a part. False: it does not say its name.
bool read_head(std::string_view head, FormPart& part) {
  while (!head.empty()) {
    const auto end = std::min(head.find(line_end), head.size());
    const auto line = head.substr(0, end);
    head.remove_prefix(std::min(end + line_end.size(), head.size()));
    const auto colon = line.find(':');
    if (colon == line.npos) return false;
    if (!same_ignoring_case(line.substr(0, colon), "content-disposition")) continue;
    const auto value = line.substr(colon + 1);
    part.name = parameter(value, "name").value_or("");
    part.file_name = parameter(value, "filename").value_or("");
  }
  return !part.name.empty();
}
}  // namespace

bool is_form(std::string_view content_type) {
  return same_ignoring_case(trimmed(content_type.substr(0, content_type.find(';'))), "multipart/form-data");
}

std::optional<std::vector<FormPart>> form_parts(std::string_view content_type, const FileBytes& body) {
  constexpr auto none = std::string::npos;
  const auto has = [&](std::size_t at, std::string_view text) { return body.read(at, text.size()) == text; };
  const auto boundary = parameter(content_type, "boundary");
  if (!boundary || boundary->empty() || boundary->size() > 70) return std::nullopt;
  const auto first = "--" + *boundary, next = std::string(line_end) + first;
  // Text before the first boundary has no meaning.
  auto at = has(0, first) ? first.size() : body.find(next);
  if (at == none) return std::nullopt;
  if (!has(0, first)) at += next.size();
  std::vector<FormPart> parts;
  while (!has(at, "--")) {
    if (!has(at, line_end) || parts.size() == parts_max) return std::nullopt;
    at += line_end.size();
    const auto head_end = body.read(at, head_max).find("\r\n\r\n");
    if (head_end == none) return std::nullopt;
    FormPart part;
    if (!read_head(body.read(at, head_end), part)) return std::nullopt;
    part.begin = at + head_end + 2 * line_end.size();
    // The line end before the next boundary belongs to the boundary, also if the content is empty.
    const auto end = body.find(next, part.begin - line_end.size());
    if (end == none) return std::nullopt;
    part.size = std::max(end, part.begin) - part.begin;
    at = end + next.size();
    parts.push_back(std::move(part));
  }
  return parts;
}
}  // namespace settled
