// The words of a name, each with what its usual spellings have in common.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct NameWord {
  std::string text;        // in small letters, without accents; Cyrillic in Latin letters
  std::string sound = {};  // the same for Cheikh and Sheikh, and for Ousmane and Uthman
  bool minor = false;      // a title, a particle or an initial: names are written with and without it
  bool common = false;     // millions have this name
  bool usual = false;      // people spell a common name like this, so it is no typing error
  bool exact = false;      // a number or a code, in which another character is no slip
};
using NameWords = std::vector<NameWord>;

/// In the order as written, and without legal forms. Not all of them are minor.
NameWords name_words(std::string_view name);
/// With fewer than two other words, titles and particles count too: "Ben Ali" is not "Ali".
NameWords as_whole_name(NameWords words);
/// True for "Sheikh Omar" and "El Hadj Moussa", which many people are called.
bool is_title_and_common_name(const NameWords& words);
/// "abdul" and "aziz" as one word.
NameWord joined_words(const NameWord& first, const NameWord& second);

}  // namespace settled
