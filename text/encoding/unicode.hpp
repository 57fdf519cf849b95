// Reduces letters to a plain form, for comparing names.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// Appends a letter or digit without case and accents: "É" becomes "e", "ß" becomes "ss", "Ł" becomes "l".
/// Letters of other scripts stay, in lower case and without accents.
/// Returns false for a character that separates words. Characters that are not visible in a word (combining
/// accents, soft hyphens, zero-width characters, apostrophes) append nothing and return true.
bool append_folded(std::string& out, char32_t code_point);

/// The folded words of a text: "Date d'exécution " as "date", "d", "execution". None if it is not UTF-8.
std::vector<std::string> folded_words(std::string_view text);

bool is_capital_letter(char32_t code_point);

}  // namespace settled
