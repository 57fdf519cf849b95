#include "text/sentence.hpp"

#include "text/catalogue/files.hpp"

namespace settled {
namespace {
std::string sentence(std::string words) {
  if (words.empty()) return words;
  if (words[0] >= 'a' && words[0] <= 'z') words[0] = static_cast<char>(words[0] - 'a' + 'A');
  return words.ends_with('.') ? words : words + '.';
}
}  // namespace

std::string sentences(const Text& what_is_wrong, const Text& needed, Lang lang) {
  const auto first = sentence(what_is_wrong.in(lang));
  return needed.empty() ? first : first + ' ' + sentence(say_file("needed", needed).in(lang));
}
}  // namespace settled
