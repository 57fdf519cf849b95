// Output for people: tables, colours, and progress that does not disturb a pipe.
#pragma once
#include "text/catalogue/titles.hpp"
#include "text/text.hpp"

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace settled::ctl {

/// True if the stream (1 stdout, 2 stderr) is a terminal with colours. NO_COLOR and TERM=dumb switch them
/// off.
bool colourful(int stream);
bool is_terminal(int stream);
/// How many columns a line may have: COLUMNS, else the terminal's width; 0: any number, because a program
/// reads it.
std::size_t screen_width();
/// How many columns a text takes on the screen. A colour code takes none, a character of several bytes takes
/// one.
std::size_t width(std::string_view text);
/// The reader's language, by LC_ALL, LC_MESSAGES and LANG.
Lang own_lang();
inline std::string in_own(const Text& text) { return text.in(own_lang()); }
/// Prints a text in that language, broken into lines that fit the screen. The following lines begin with
/// `indent` blanks.
void print_line(const std::string& text, std::size_t indent = 2);
inline void print_line(const Text& text, std::size_t indent = 2) { print_line(in_own(text), indent); }
/// The same lines, for another stream.
std::vector<std::string> broken(const std::string& text, std::size_t indent = 2);
enum class Colour { plain, green, red, yellow, violet, dim };
std::string coloured(std::string_view text, Colour colour, int stream = 1);
inline std::string coloured(const Text& text, Colour colour) { return coloured(in_own(text), colour); }
/// Prints a text and a line end to stdout. Long lines stay whole, so a command in them can be copied.
void print(const Text& text, Colour colour = Colour::plain);
/// The same, to stderr.
void print_err(const Text& text);

/// "12 345".
std::string grouped(long long number);
/// "150000.50" as "150 000.50".
std::string grouped(const std::string& decimal);

/// Makes the title of a column: heading("col_state").
inline constexpr const auto& heading = say_title;

struct Column {
  Column(const Text& words) : title(in_own(words)) {}
  /// For a title that is the same in all languages, such as "BIC".
  Column(const char* name) : title(name) {}
  std::string title;
  bool right_aligned = false;
};
/// A column of numbers.
Column right(Column column);

class Table {
 public:
  explicit Table(const std::vector<Column>& all);
  void add(std::vector<std::string> cells);
  /// Prints to stdout. If the rows are too long for the screen, each of them takes several lines.
  void print() const;

 private:
  std::vector<std::string> titles_;
  std::vector<bool> right_;
  std::vector<std::vector<std::string>> rows_;
};

/// Prints to stderr: one line that is redrawn on a terminal, otherwise a new line every 2 s if there is news.
class Progress {
 public:
  explicit Progress(std::string what);
  void show(std::size_t done, std::size_t failed, std::size_t total, bool last = false);

 private:
  std::string what_;
  std::chrono::steady_clock::time_point started_, shown_;
  std::size_t ended_ = std::string::npos;
};

}  // namespace settled::ctl
