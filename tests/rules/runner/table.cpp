#include "tests/rules/runner/table.hpp"

#include <algorithm>
#include <charconv>
#include <fstream>
#include <utility>

namespace settled::tables {
namespace {
std::vector<Word> words_of(const std::string& line) {
  std::vector<Word> words;
  char quote = 0;
  bool is_in_word = false;
  for (const char c : line) {
    if (quote == 0 && c == '#') break;
    if (quote == 0 && c == ' ') {
      is_in_word = false;
      continue;
    }
    const bool opens = quote == 0 && (c == '"' || c == '\'');
    if (!std::exchange(is_in_word, true)) words.push_back({"", opens});
    if (opens || c == quote)
      quote = opens ? c : char{0};
    else
      words.back().text += c;
  }
  if (quote != 0) throw std::runtime_error("a quotation is not closed");
  return words;
}

Line line_of(int number, const std::string& written, std::vector<Word> words) {
  Line line{number, written.substr(written.find_first_not_of(' '))};
  if (const auto arrow = std::ranges::find(words, "=>", &Word::text); arrow != words.end()) {
    line.expected.emplace(arrow + 1, words.end());
    if (line.expected->empty() || std::ranges::contains(*line.expected, "", &Word::text))
      throw std::runtime_error("what follows => is empty, and would match anything");
    words.erase(arrow, words.end());
  }
  if (words.size() > 2 && words[words.size() - 2].text == "as") {
    line.name = words.back().text;
    words.resize(words.size() - 2);
  }
  line.words = std::move(words);
  return line;
}

class TableReader {
 public:
  void take(int number, const std::string& written) {
    auto words = words_of(written);
    if (words.empty()) return;
    if (!written.starts_with(' ')) return begin_block(number, words);
    if (!block_) throw std::runtime_error("this line belongs to no `given`, `steps` or `case`");
    if (words.size() != 2 || words[0].text != "do")
      return block_->push_back(line_of(number, written, std::move(words)));
    const auto known = steps_.find(words[1].text);
    if (known == steps_.end() || &known->second == block_)
      throw std::runtime_error("there are no steps " + words[1].text + " above this line");
    block_->append_range(known->second);
  }

  std::vector<Case> cases;

 private:
  void begin_block(int number, const std::vector<Word>& words) {
    const std::string& kind = words[0].text;
    const bool says_postgresql = words.back().text == "postgresql";
    if (words.size() == 1 && says_postgresql) {
      needs_postgresql_ = true;
      block_ = nullptr;
    } else if (words.size() == 1 && kind == "given") {
      given_.clear();
      block_ = &given_;
    } else if (words.size() == 2 && kind == "steps") {
      if (steps_.contains(words[1].text)) throw std::runtime_error("steps above have this name already");
      block_ = &steps_[words[1].text];
    } else if (words.size() == (says_postgresql ? 3 : 2) && kind == "case") {
      if (std::ranges::contains(cases, words[1].text, &Case::name))
        throw std::runtime_error("a case above has this name already");
      cases.push_back({words[1].text, number, needs_postgresql_ || says_postgresql, given_, given_.size()});
      block_ = &cases.back().lines;
    } else {
      throw std::runtime_error(
          "write `postgresql`, `given`, `steps NAME` or `case NAME [postgresql]`, or indent the line");
    }
  }

  bool needs_postgresql_ = false;
  std::vector<Line> given_;
  std::map<std::string, std::vector<Line>> steps_;
  std::vector<Line>* block_ = nullptr;
};

bool is_option(const std::string& word) {
  const auto end = word.find_first_not_of("abcdefghijklmnopqrstuvwxyz_");
  return end != 0 && end != std::string::npos && word[end] == '=';
}
}  // namespace

std::vector<Case> read_table(const std::filesystem::path& file) {
  std::ifstream in(file);
  TableReader reader;
  int number = 0;
  try {
    for (std::string written; std::getline(in, written);) reader.take(++number, written);
  } catch (const std::runtime_error& wrong) {
    throw std::runtime_error(file.string() + ':' + std::to_string(number) + ": " + wrong.what());
  }
  if (reader.cases.empty()) throw std::runtime_error(file.string() + " cannot be read, or has no case");
  return std::move(reader.cases);
}

bool Arguments::has_word() const { return !std::ranges::all_of(words_, is_option); }

std::string Arguments::word(const char* what) {
  const auto at = std::ranges::find_if_not(words_, is_option);
  if (at == words_.end()) throw std::runtime_error(std::string("the line lacks ") + what);
  std::string found = std::move(*at);
  words_.erase(at);
  return found;
}

std::string Arguments::option(const std::string& name, const std::string& otherwise) {
  const auto at =
      std::ranges::find_if(words_, [&](const std::string& one) { return one.starts_with(name + '='); });
  if (at == words_.end()) return otherwise;
  std::string value = at->substr(name.size() + 1);
  words_.erase(at);
  return value;
}

bool Arguments::flag(const std::string& name) { return std::erase(words_, name) > 0; }

std::map<std::string, std::string> Arguments::other_options() {
  std::map<std::string, std::string> options;
  for (const std::string& one : words_)
    if (is_option(one)) options[one.substr(0, one.find('='))] = one.substr(one.find('=') + 1);
  std::erase_if(words_, is_option);
  return options;
}

void Arguments::expect_end() const {
  if (!words_.empty()) throw std::runtime_error("this verb does not know the word " + words_.front());
}

std::int64_t Arguments::number_in(const std::string& word) {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number);
  if (error != std::errc() || end != word.data() + word.size())
    throw std::runtime_error(word + " is not a whole number");
  return number;
}
}  // namespace settled::tables
