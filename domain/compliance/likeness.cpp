#include "domain/compliance/likeness.hpp"

#include "domain/compliance/pairing_rules.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {
namespace {
// What each difference costs.
constexpr int for_joining = 2, for_minor_word = 1, for_spelling = 5, for_initial = 6;
constexpr int for_slip = 10, for_short_slip = 16;  // in a short word, another letter often makes another name
constexpr int for_more_words = 8, for_fewer_words = 10, for_each_further_word = 3;

/// A shorter name is one slip away from too many others.
constexpr std::size_t near_letters_min = 7;

std::string letters_of(const NameWords& words) {
  std::string all;
  for (const NameWord& word : words) all += word.text;
  return all;
}

/// True if the letters are these words in some order.
bool is_made_of(std::string_view letters, const NameWords& words) {
  std::vector<std::string_view> left;
  for (const NameWord& word : words) left.emplace_back(word.text);
  std::ranges::sort(left, std::greater{}, &std::string_view::size);
  while (!left.empty()) {
    const auto next = std::ranges::find_if(left, [&](auto word) { return letters.starts_with(word); });
    if (next == left.end()) return false;
    letters.remove_prefix(next->size());
    left.erase(next);
  }
  return letters.empty();
}

bool have_same_letters(const NameWords& a, const NameWords& b) {
  const auto size_of = [](const NameWords& words) {
    std::size_t size = 0;
    for (const NameWord& word : words) size += word.text.size();
    return size;
  };
  if (size_of(a) != size_of(b)) return false;
  const auto of_a = letters_of(a), of_b = letters_of(b);
  return of_a == of_b || is_made_of(of_a, b) || is_made_of(of_b, a);
}

/// The words of one name, and which of them have a partner.
struct PairedWords {
  const NameWords& words;
  std::vector<bool> taken = std::vector<bool>(words.size());

  bool has_free_word_above(std::size_t size) const {
    for (std::size_t i = 0; i < words.size(); ++i)
      if (!taken[i] && words[i].text.size() > size) return true;
    return false;
  }
  /// A word that stands twice counts once.
  int left_over(bool minor) const {
    int count = 0;
    for (std::size_t i = 0; i < words.size(); ++i)
      count += !taken[i] && words[i].minor == minor &&
               std::ranges::find(words, words[i].text, &NameWord::text) - words.begin() ==
                   static_cast<std::ptrdiff_t>(i);
    return count;
  }
};

class WordPairing {
 public:
  WordPairing(const NameWords& ours, const NameWords& other) : ours_{ours}, other_{other} {}

  /// The surest pairs are made first.
  Likeness result() {
    pair_where([](const NameWord& a, const NameWord& b) { return a.text == b.text; });
    pair_joined(ours_, other_);
    pair_joined(other_, ours_);
    pair_where([&](const NameWord& a, const NameWord& b) { return take_spelling(a, b); });
    pair_where([&](const NameWord& a, const NameWord& b) { return take_slip(a, b); });
    if (pairs_ >= 2) pair_where([&](const NameWord& a, const NameWord& b) { return take_initial(a, b); });
    found_.more = ours_.left_over(false);
    found_.fewer = other_.left_over(false);

    if (pairs_ < pairs_needed(found_.more, found_.fewer) || (found_.slips > 0 && letters_ < near_letters_min))
      return {};
    if (ours_.left_over(true) + other_.left_over(true) > 0) cost_ += for_minor_word;
    if (found_.joined) cost_ += for_joining;
    if (found_.more > 0) cost_ += for_more_words;
    if (found_.fewer > 0) cost_ += for_fewer_words + for_each_further_word * (found_.fewer - 1);
    found_.is_mistyped = changed_ == 1 && mistyped_ == 1 && found_.more + found_.fewer == 0;
    found_.score = std::max(0, 100 - cost_);
    return found_;
  }

 private:
  void pair_where(const auto& fits) {
    for (std::size_t i = 0; i < ours_.words.size(); ++i)
      for (std::size_t k = 0; k < other_.words.size() && !ours_.taken[i]; ++k)
        if (!other_.taken[k] && fits(ours_.words[i], other_.words[k])) {
          ours_.taken[i] = other_.taken[k] = true;
          count_pair(ours_.words[i], other_.words[k]);
        }
  }

  void pair_joined(PairedWords& split, PairedWords& whole) {
    for (std::size_t i = 0; i + 1 < split.words.size(); ++i) {
      const auto longest = std::max(split.words[i].text.size(), split.words[i + 1].text.size());
      if (split.taken[i] || split.taken[i + 1] || !whole.has_free_word_above(longest)) continue;
      const NameWord both = joined_words(split.words[i], split.words[i + 1]);
      for (std::size_t k = 0; k < whole.words.size() && !split.taken[i]; ++k)
        if (!whole.taken[k] && (both.text == whole.words[k].text || take_spelling(both, whole.words[k]))) {
          split.taken[i] = split.taken[i + 1] = whole.taken[k] = true;
          found_.joined = true;
          count_pair(both, whole.words[k]);
        }
    }
  }

  void count_pair(const NameWord& a, const NameWord& b) {
    letters_ += std::max(character_count(a.text), character_count(b.text));
    changed_ += a.text != b.text;
    mistyped_ += !a.usual && differ_by_a_slip(a.text, b.text);
    if (a.minor || b.minor) return;
    ++pairs_;
    if (!a.common && !b.common) found_.only_common = false;
  }

  bool take_spelling(const NameWord& a, const NameWord& b) {
    if (a.sound != b.sound) return false;
    ++found_.spellings;
    cost_ += for_spelling;
    return true;
  }

  bool take_slip(const NameWord& a, const NameWord& b) {
    if (a.exact || b.exact || (a.minor && b.minor)) return false;
    const bool is_short = std::max(character_count(a.text), character_count(b.text)) <= short_word_max;
    if (!differ_by_a_slip(a.text, b.text)) {
      if (is_short || (a.common && b.common) || !differ_by_a_slip(a.sound, b.sound)) return false;
      ++found_.spellings;
      cost_ += for_spelling;
    }
    ++found_.slips;
    // Arabic has one vowel for both.
    const auto same_but_e_and_i = [](char x, char y) { return (x == 'e' ? 'i' : x) == (y == 'e' ? 'i' : y); };
    cost_ += is_short && !std::ranges::equal(a.text, b.text, same_but_e_and_i) ? for_short_slip : for_slip;
    return true;
  }

  bool take_initial(const NameWord& a, const NameWord& b) {
    if (a.exact || b.exact || std::min(a.text.size(), b.text.size()) != 1 || a.text[0] != b.text[0])
      return false;
    ++found_.spellings;
    cost_ += for_initial;
    return true;
  }

  PairedWords ours_, other_;
  Likeness found_;
  int cost_ = 0, pairs_ = 0, changed_ = 0, mistyped_ = 0;
  std::size_t letters_ = 0;
};
}  // namespace

bool differ_by_a_slip(std::string_view a, std::string_view b) {
  if (a.size() < b.size()) std::swap(a, b);
  if (a.size() - b.size() > 1 || a == b) return false;
  const auto same = static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
  a.remove_prefix(same);
  b.remove_prefix(same);
  if (a.size() > b.size()) return a.substr(1) == b;
  return a.substr(1) == b.substr(1) || (a[0] == b[1] && a[1] == b[0] && a.substr(2) == b.substr(2));
}

Likeness likeness(const NameWords& ours, const NameWords& other) {
  if (ours.empty() || other.empty()) return {};
  const Likeness by_words = WordPairing(ours, other).result();
  if (by_words.score < 100 - for_joining && have_same_letters(ours, other))
    return {.score = 100 - for_joining, .joined = true, .only_common = false};
  return by_words;
}

Text Likeness::in_words() const {
  Text all;
  const auto add = [&](Text one) {
    all = all.empty() ? std::move(one) : say_compliance("like_and", all, one);
  };
  if (joined) add(say_compliance("like_joined"));
  if (spellings > 0) add(say_compliance("like_spelling"));
  if (slips > 0) add(say_compliance("like_slip"));
  if (more > 0) add(say_compliance("like_more"));
  if (fewer > 0) add(say_compliance("like_fewer"));
  return all.empty() ? say_compliance("like_same") : all;
}

}  // namespace settled
