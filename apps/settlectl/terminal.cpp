#include "apps/settlectl/terminal.hpp"

#include "text/catalogue/ctl.hpp"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <sys/ioctl.h>
#include <unistd.h>
#include <utility>

namespace settled::ctl {
std::size_t width(std::string_view text) {
  std::size_t n = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '\033') {
      while (i < text.size() && text[i] != 'm') ++i;
      continue;
    }
    if ((static_cast<unsigned char>(text[i]) & 0xC0U) != 0x80U) ++n;
  }
  return n;
}

namespace {
/// Breaks a text at its blanks into lines of at most `most` columns. A longer word has a line of its own.
std::vector<std::string> wrapped(const std::string& text, std::size_t most, std::size_t indent) {
  std::vector<std::string> lines(1);
  bool empty = true;
  for (std::size_t at = 0; at < text.size();) {
    const auto gap = text.find_first_not_of(' ', at);
    if (gap == std::string::npos) break;
    const auto end = std::min(text.find(' ', gap), text.size());
    const auto blanks = text.substr(at, gap - at), word = text.substr(gap, end - gap);
    if (!empty && width(lines.back()) + blanks.size() + width(word) > most) {
      lines.emplace_back(indent, ' ');
      lines.back() += word;
    } else {
      lines.back() += blanks + word;
    }
    empty = false;
    at = end;
  }
  return lines;
}
}  // namespace

std::size_t screen_width() {
  constexpr std::size_t narrowest = 40;
  std::size_t columns = 0;
  if (const char* given = std::getenv("COLUMNS")) columns = std::strtoul(given, nullptr, 10);
  winsize size{};
  if (columns == 0 && is_terminal(1) && ::ioctl(1, TIOCGWINSZ, &size) == 0) columns = size.ws_col;
  return columns == 0 ? 0 : std::max(columns, narrowest);
}

Lang own_lang() {
  for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG"})
    if (const char* value = std::getenv(name); value && *value)
      return std::string_view(value).starts_with("fr") ? Lang::fr : Lang::en;
  return Lang::en;
}

std::vector<std::string> broken(const std::string& text, std::size_t indent) {
  const auto most = screen_width();
  if (most == 0 || width(text) <= most) return {text};
  return wrapped(text, most, indent);
}

void print_line(const std::string& text, std::size_t indent) {
  for (const auto& line : broken(text, indent)) std::puts(line.c_str());
}

void print(const Text& text, Colour colour) { std::puts(coloured(text, colour).c_str()); }

void print_err(const Text& text) { std::fprintf(stderr, "%s\n", in_own(text).c_str()); }

bool is_terminal(int stream) { return ::isatty(stream) == 1; }

bool colourful(int stream) {
  const char* no = std::getenv("NO_COLOR");
  const char* term = std::getenv("TERM");
  return is_terminal(stream) && !(no && *no) && term && std::string_view(term) != "dumb";
}

std::string coloured(std::string_view text, Colour colour, int stream) {
  if (colour == Colour::plain || !colourful(stream)) return std::string(text);
  const char* codes[] = {"", "\033[32m", "\033[31m", "\033[33m", "\033[35m", "\033[2m"};
  std::string out = codes[static_cast<std::size_t>(colour)];
  out += text;
  out += "\033[0m";
  return out;
}

std::string grouped(const std::string& decimal) {
  auto out = decimal;
  const auto point = out.find('.');
  const std::size_t first = out.starts_with('-') ? 1 : 0;
  for (auto at = point == std::string::npos ? out.size() : point; at > first + 3;) {
    at -= 3;
    out.insert(at, 1, ' ');
  }
  return out;
}
std::string grouped(long long number) { return grouped(std::to_string(number)); }

Column right(Column column) {
  column.right_aligned = true;
  return column;
}

Table::Table(const std::vector<Column>& all) {
  for (const Column& column : all) {
    titles_.push_back(column.title);
    right_.push_back(column.right_aligned);
  }
}

void Table::add(std::vector<std::string> cells) {
  cells.resize(titles_.size());
  rows_.push_back(std::move(cells));
}

void Table::print() const {
  std::vector<std::size_t> widths;
  for (std::size_t c = 0; c < titles_.size(); ++c) {
    widths.push_back(width(titles_[c]));
    for (const auto& row : rows_) widths[c] = std::max(widths[c], width(row[c]));
  }
  constexpr std::size_t gap = 2, indent = 4;
  const auto most = screen_width();
  // The first column of each line.
  std::vector<std::size_t> breaks{0};
  for (std::size_t c = 0, used = 0; c < widths.size(); ++c) {
    const bool first = c == breaks.back();
    if (most > 0 && !first && used + gap + widths[c] > most) {
      breaks.push_back(c);
      used = indent + widths[c];
    } else {
      used += (first ? 0 : gap) + widths[c];
    }
  }
  breaks.push_back(widths.size());
  const auto print_row = [&](const std::vector<std::string>& cells, Colour colour) {
    for (std::size_t n = 0; n + 1 < breaks.size(); ++n) {
      std::string out(n == 0 ? 0 : indent, ' ');
      bool any = n == 0;
      for (std::size_t c = breaks[n]; c < breaks[n + 1]; ++c) {
        const std::string padding(widths[c] - width(cells[c]), ' ');
        const bool last = c + 1 == breaks[n + 1];
        any = any || !cells[c].empty();
        if (right_[c]) out += padding;
        out += cells[c];
        if (!right_[c] && !last) out += padding;
        if (!last) out.append(gap, ' ');
      }
      if (!any) continue;
      if (most == 0 || width(out) <= most) {
        std::puts(coloured(out, colour).c_str());
        continue;
      }
      for (const auto& part : wrapped(out, most, indent)) std::puts(coloured(part, colour).c_str());
    }
  };
  print_row(titles_, Colour::dim);
  for (const auto& row : rows_) print_row(row, Colour::plain);
}

Progress::Progress(std::string what) : what_(std::move(what)), started_(std::chrono::steady_clock::now()) {}

void Progress::show(std::size_t done, std::size_t failed, std::size_t total, bool last) {
  using namespace std::chrono;
  const auto now = steady_clock::now();
  const bool live = is_terminal(2);
  if (!last && now - shown_ < (live ? milliseconds(100) : milliseconds(2000))) return;
  if (!last && !live && std::exchange(ended_, done + failed) == done + failed) return;
  shown_ = now;
  const auto elapsed = std::max(duration<double>(now - started_).count(), 0.001);
  const auto ended = done + failed;
  const auto rate = static_cast<long long>(static_cast<double>(ended) / elapsed);
  const auto percent = total == 0 ? 100 : ended * 100 / total;
  std::string line = what_ + ' ';
  if (live) {
    constexpr std::size_t bar = 24;
    const auto full = percent * bar / 100;
    line += '[' + std::string(full, '#') + std::string(bar - full, '.') + "] ";
  }
  line += in_own(say_ctl("ctl_progress", percent, grouped(rate), grouped(static_cast<long long>(done)),
                         grouped(static_cast<long long>(failed)),
                         grouped(static_cast<long long>(total - std::min(ended, total)))));
  if (live)
    std::fprintf(stderr, "\r\033[K%s%s", line.c_str(), last ? "\n" : "");
  else
    std::fprintf(stderr, "%s\n", line.c_str());
  std::fflush(stderr);
}
}  // namespace settled::ctl
