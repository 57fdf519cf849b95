// How alike two names are. Their words are paired in any order, and each difference costs points.
#pragma once

#include "domain/compliance/spelling.hpp"
#include "text/text.hpp"

namespace settled {

struct Likeness {
  int score = 0;                 // 100: the same words
  bool joined = false;           // words are joined or split
  int spellings = 0, slips = 0;  // words that are spelt otherwise, and that have one wrong letter
  int more = 0, fewer = 0;       // words that only our name has, and only the other one
  bool only_common = true;       // all paired words are common names
  bool is_mistyped = false;      // the only difference is one letter, which gives no usual spelling

  bool is_near() const { return spellings + slips > 0; }
  bool is_exact() const { return !is_near() && more == 0 && fewer == 0; }
  Text in_words() const;
};

Likeness likeness(const NameWords& ours, const NameWords& other);
/// One letter is added, lost or changed, or two neighbours are swapped.
bool differ_by_a_slip(std::string_view a, std::string_view b);

}  // namespace settled
