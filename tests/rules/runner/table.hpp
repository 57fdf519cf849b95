// Reads a table of rules. tests/rules/README.md explains the language.
#pragma once
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

namespace settled::tables {

struct Word {
  std::string text;
  bool is_quoted = false;
};

struct Line {
  int number = 0;
  std::string written;
  std::vector<Word> words = {};
  std::string name = {};                           // behind `as`
  std::optional<std::vector<Word>> expected = {};  // behind `=>`
};

struct Case {
  std::string name;
  int number = 0;  // of its first line
  bool needs_postgresql = false;
  std::vector<Line> lines = {};  // with those of `given`, and with the steps in place of each `do`
  std::size_t given = 0;         // how many of them are those of `given`
};

/// Throws if the file cannot be read, has no case, or has a line that belongs to no block.
std::vector<Case> read_table(const std::filesystem::path& file);

/// The words behind a verb. Each function takes out what it returns, and throws if that is missing or wrong.
class Arguments {
 public:
  explicit Arguments(std::vector<std::string> words) : words_(std::move(words)) {}

  bool has_word() const;
  /// Returns the next word that is no option. `what` names it in the error.
  std::string word(const char* what);
  std::int64_t amount() { return number_in(word("an amount")); }
  /// Returns the value of `name=value`.
  std::string option(const std::string& name, const std::string& otherwise = "");
  bool flag(const std::string& name);
  std::map<std::string, std::string> other_options();
  /// Throws if a word is left.
  void expect_end() const;

  static std::int64_t number_in(const std::string& word);

 private:
  std::vector<std::string> words_;
};

}  // namespace settled::tables
