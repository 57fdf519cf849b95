#include "domain/compliance/screening_list.hpp"

#include "domain/bank.hpp"
#include "domain/compliance/pairing_rules.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/encoding/unicode.hpp"

#include <algorithm>
#include <bit>
#include <numeric>
#include <ranges>
#include <utility>

namespace settled {
namespace {
using IndexKey = ScreenedText::Key;
constexpr std::size_t part_words_max = 16, slipping_word_max = 30;
/// With more further words, a text is no name. It must then have all words of a listed one.
constexpr int further_names_max = 2;
constexpr int for_further_text = 8;
constexpr std::uint16_t every_word = 0xFFFF;
// What counts beside the likeness. A birth date alone never lets an equal name pass, because we have only the
// client's word for it.
constexpr int for_weak_alias = 30, for_common_names = 16, for_other_year = 15, for_other_day = 8,
              for_same_day = 15;

std::uint32_t hash_without(std::string_view word, std::size_t left_out = std::string_view::npos) {
  std::uint64_t hash = 1;
  for (std::size_t i = 0; i < word.size(); ++i)
    if (i != left_out)
      hash = (std::rotl(hash, 23) ^ static_cast<unsigned char>(word[i])) * 0x9E3779B97F4A7C15ULL;
  return static_cast<std::uint32_t>(hash >> 32U);
}

/// The same however the words are ordered, joined or split.
IndexKey key_of_all_letters(const NameWords& words) {
  std::uint32_t sum = 0;
  for (const NameWord& word : words)
    for (const char c : word.text) sum += hash_without(std::string(3, c));
  return {sum, every_word};
}

std::uint16_t bit_of(const NameWords& words, std::size_t place) {
  if (place >= part_words_max || words[place].minor) return 0;
  return static_cast<std::uint16_t>(1U << place);
}

std::uint16_t bits_of(const NameWords& words) {
  std::uint16_t all = 0;
  for (std::size_t i = 0; i < words.size(); ++i) all |= bit_of(words, i);
  return all;
}

std::vector<IndexKey> index_keys(const NameWords& words) {
  std::vector<IndexKey> keys{key_of_all_letters(words)};
  for (std::size_t i = 0; i < std::min(words.size(), part_words_max); ++i) {
    const NameWord& word = words[i];
    const auto bit = bit_of(words, i);
    if (i > 0)
      keys.push_back({hash_without(joined_words(words[i - 1], word).sound),
                      static_cast<std::uint16_t>(bit | bit_of(words, i - 1))});
    if (word.minor) continue;
    for (const std::string* form : {&word.text, &word.sound}) {
      keys.push_back({hash_without(*form), bit});
      if (word.exact || form->size() > slipping_word_max ||
          (form == &word.sound && (word.sound == word.text || word.text.size() <= short_word_max)))
        continue;
      for (std::size_t k = 0; k < form->size(); ++k) keys.push_back({hash_without(*form, k), bit});
    }
  }
  std::ranges::sort(keys);
  keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
  return keys;
}

/// Returns a number of keys that `index_keys` does not exceed.
std::size_t index_keys_max(const NameWords& words) {
  std::size_t count = 1;
  for (const NameWord& word : words | std::views::take(part_words_max))
    count +=
        3 + std::min(word.text.size(), slipping_word_max) + std::min(word.sound.size(), slipping_word_max);
  return count;
}

/// How many words of a name may have a partner, and how many have none.
std::pair<int, int> found_and_not(std::uint16_t found, std::uint16_t all) {
  const int count = std::popcount(static_cast<unsigned>(found & all));
  return {count, std::popcount(all) - count};
}

/// A listed name of one word is often a town or a plain word too, such as "IBADAN LTDA". So a free text must
/// have its legal form as well, and a short word must be the whole text.
Likeness likeness_of_one_word(std::string_view text, std::string_view listed) {
  constexpr std::size_t letters_min = 5;
  const auto ours = folded_words(text), whole = folded_words(listed);
  const bool has_more = ours.size() > whole.size();
  if (std::ranges::search(ours, whole).empty() || (has_more && listed.size() < letters_min)) return {};
  return {.score = has_more ? 100 - for_further_text : 100, .more = has_more ? 1 : 0, .only_common = false};
}

/// Looks for the whole listed name in adjacent words of a free text. One further word may stand among them,
/// unless they are only common names.
Likeness likeness_within(const NameWords& text, const NameWords& listed) {
  const auto begins_like_a_listed_word = [&](const NameWord& word) {
    return std::ranges::any_of(listed, [&](const NameWord& one) {
      return one.text.starts_with(word.text) || word.text.starts_with(one.text);
    });
  };
  Likeness best;
  for (auto first = text.begin(); first != text.end(); ++first) {
    if (!begins_like_a_listed_word(*first)) continue;
    for (auto end = first + 1; end - first <= std::min(std::ssize(listed) + 2, text.end() - first); ++end) {
      Likeness like = likeness(as_whole_name({first, end}), listed);
      const bool is_whole = !like.is_near() && like.fewer == 0 && like.more <= (like.only_common ? 0 : 1);
      if (like.more == 0 && end - first < std::ssize(text)) {
        like.more = 1;
        like.score -= for_further_text;
      }
      if (is_whole && like.score > best.score) best = like;
      if (end == text.end()) break;
    }
  }
  return best;
}

/// A particle may be one of the two words of a listed name, so each word of a free text is looked up.
std::vector<IndexKey> keys_of_text(NameWords words, TextKind kind) {
  if (kind == TextKind::free_text)
    for (NameWord& word : words) word.minor = false;
  return index_keys(words);
}

int score_of(const NameMatch& match, TextKind kind) {
  const Likeness& like = match.like;
  int score = like.score - (match.weak ? for_weak_alias : 0);
  // One typing error does not let a listed name pass, however common its words are.
  if (kind == TextKind::name && like.only_common && !like.is_exact())
    score = std::max(score - for_common_names, like.is_mistyped ? std::min(score, alike_score) : 0);
  if (match.birth == BirthFit::same_day) score += for_same_day;
  if (match.birth == BirthFit::other_day) score -= for_other_day;
  if (match.birth == BirthFit::other_year) score -= for_other_year;
  return std::min(score, 100);
}
}  // namespace

ScreenedText::ScreenedText(std::string_view text, TextKind of_kind) : written(text), kind(of_kind) {
  NameWords all = name_words(text);
  if (all.empty()) return;
  // A branch is listed if its bank is.
  constexpr std::size_t of_bank = 8, of_branch = 11;
  if (short_bic(text).size() == of_branch && bic_from(text)) {
    const auto bank = all.front().text.substr(0, of_bank);
    const NameWords words{{.text = bank, .sound = bank, .exact = true}};
    parts.push_back({words, index_keys(words)});
  }
  const bool is_long = all.size() > part_words_max;
  for (std::size_t first = 0; is_long && first + part_words_max / 2 < all.size();
       first += part_words_max / 2) {
    const auto some = std::span(all).subspan(first, std::min(part_words_max, all.size() - first));
    Part& part = parts.emplace_back(Part{{some.begin(), some.end()}, {}});
    part.keys = keys_of_text(part.words, kind);
  }
  auto keys = is_long ? std::vector{key_of_all_letters(all)} : keys_of_text(all, kind);
  parts.push_back({std::move(all), std::move(keys)});
}

Text NameMatch::reason() const {
  Text all = like.in_words();
  const auto add = [&](const Text& one) { all = say_compliance("like_and", all, one); };
  if (weak) add(say_compliance("like_weak"));
  if (like.only_common) add(say_compliance("like_common"));
  if (birth == BirthFit::same_day) add(say_compliance("like_same_birth"));
  if (birth >= BirthFit::other_day) add(say_compliance("like_other_birth"));
  return all;
}

ScreeningList::ScreeningList(ListEntries entries) : entries_(std::move(entries)) {
  names_.reserve(names_in(entries_));
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    add(entries_[i].name, i, false, false);
    for (const auto& alias : entries_[i].aliases) add(alias, i, true, false);
    for (const auto& alias : entries_[i].weak_aliases) add(alias, i, true, true);
  }
  // A vector that grows would need up to three times its memory for a moment.
  std::size_t places_max = 0;
  for (const Name& name : names_) places_max += index_keys_max(name.words);
  places_.reserve(places_max);
  for (std::uint32_t i = 0; i < names_.size(); ++i) {
    const auto all_words = bits_of(names_[i].words);
    for (const IndexKey& key : index_keys(names_[i].words))
      places_.push_back({key.hash, i, key.words, all_words});
  }
  std::ranges::sort(places_, {}, &Place::hash);
  const auto bits = static_cast<unsigned>(std::bit_width(places_.size() / 4 + 1));
  shift_ = 32 - bits;
  buckets_.resize((std::size_t{1} << bits) + 1);
  for (const Place& place : places_) ++buckets_[(place.hash >> shift_) + 1];
  std::partial_sum(buckets_.begin(), buckets_.end(), buckets_.begin());
}

void ScreeningList::add(std::string_view text, std::size_t entry, bool is_alias, bool weak) {
  // "Zenaga Relief Fund (ZRF)" is also written without its abbreviation.
  if (const auto bracket = text.find(" (");
      text.ends_with(')') && bracket != text.npos && text.find(' ') < bracket)
    add(text.substr(0, bracket), entry, is_alias, weak);
  NameWords words = name_words(text);
  // With its legal form, one word is a company's whole name.
  const bool one_word = words.size() == 1 && !words.front().exact && text.find(' ') == text.npos;
  const bool says_little = is_alias && (one_word || is_title_and_common_name(words));
  names_.push_back({std::move(words), text, static_cast<std::uint32_t>(entry), weak || says_little,
                    !weak && one_word && bic_from(text)});
}

std::span<const ScreeningList::Place> ScreeningList::bucket_of(std::uint32_t hash) const {
  const auto bucket = hash >> shift_;
  return std::span(places_).subspan(buckets_[bucket], buckets_[bucket + 1] - buckets_[bucket]);
}

std::vector<std::uint32_t> ScreeningList::candidates(const ScreenedText::Part& part, TextKind kind) const {
  struct Found {
    std::uint16_t ours = 0, listed = 0, all_listed = 0;
  };
  thread_local std::vector<Found> by_name;  // empty between two calls
  if (by_name.size() < names_.size()) by_name.resize(names_.size());
  std::vector<std::uint32_t> names;
  for (const IndexKey& key : part.keys)
    for (const Place& place : bucket_of(key.hash)) {
      if (place.hash != key.hash) continue;
      Found& found = by_name[place.name];
      if (found.all_listed == 0) names.push_back(place.name);
      found.ours |= key.words;
      found.listed |= place.words;
      found.all_listed = place.all_words;
    }
  const auto all_ours = bits_of(part.words);
  std::erase_if(names, [&](std::uint32_t name) {
    const auto [ours, listed, all_listed] = std::exchange(by_name[name], {});
    // Nearly all of them have several words and share only one, so they are dropped before the counting.
    if ((listed & (listed - 1)) == 0 && (listed & all_listed) != all_listed) return true;
    const auto [our_words, more] = found_and_not(ours, all_ours);
    const auto [their_words, fewer] = found_and_not(listed, all_listed);
    if (kind == TextKind::free_text) return fewer > 0;
    return std::min(our_words, their_words) < pairs_needed(more, fewer) ||
           (more > 0 && fewer > (more > further_names_max ? 0 : 1));
  });
  return names;
}

/// `words` are those of a part of the text. Returns nothing if they do not match the name.
std::optional<Likeness> ScreeningList::compare(const ScreenedText& text, const NameWords& words,
                                               const Name& name) const {
  const Likeness like = text.kind != TextKind::free_text ? likeness(words, name.words)
                        : name.words.size() == 1         ? likeness_of_one_word(text.written, name.text)
                                                         : likeness_within(words, name.words);
  if (like.score < alike_score) return std::nullopt;
  if (like.is_exact()) return like;
  if (is_ship_or_aircraft(entries_[name.entry]) || (like.is_near() && text.kind != TextKind::name))
    return std::nullopt;
  return like;
}

std::vector<NameMatch> ScreeningList::matches(const ScreenedText& text, const Birth& birth) const {
  std::vector<NameMatch> all;
  for (const auto& part : text.parts)
    for (const auto place : candidates(part, text.kind)) {
      const Name& name = names_[place];
      const auto like = compare(text, part.words, name);
      if (!like) continue;
      const ListEntry& entry = entries_[name.entry];
      const bool is_that_bank = name.is_bic && like->is_exact() && bic_from(text.written);
      const bool has_its_birthday = birth_fit(entry, birth.stated) == BirthFit::same_day;
      all.push_back({name.entry, name.text, *like, name.weak && !is_that_bank,
                     has_its_birthday ? BirthFit::same_day : birth_fit(entry, birth.known)});
      all.back().score = score_of(all.back(), text.kind);
    }
  std::ranges::sort(all, {},
                    [](const NameMatch& one) { return std::tuple(one.entry, -one.score, one.listed); });
  all.erase(
      std::unique(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.entry == b.entry; }),
      all.end());
  return all;
}

}  // namespace settled
