#include "domain/compliance/screening_list.hpp"

#include "domain/compliance/pairing_rules.hpp"
#include "text/catalogue/house/compliance.hpp"

#include <algorithm>
#include <bit>
#include <numeric>
#include <utility>

namespace settled {
namespace {
using IndexKey = ScreenedText::Key;
constexpr std::size_t part_words_max = 16, slipping_word_max = 30;
/// With more further words, a text is no name. It must then have all words of a listed one.
constexpr int further_names_max = 2;
constexpr std::uint16_t every_word = 0xFFFF;
// What counts beside the likeness. A birth date alone never lets an equal name pass, because we have only the
// client's word for it.
constexpr int for_weak_alias = 30, for_common_names = 13, for_other_year = 15, for_other_day = 8,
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

/// How many words of a name may have a partner, and how many have none.
std::pair<int, int> found_and_not(std::uint16_t found, std::uint16_t all) {
  const int count = std::popcount(static_cast<unsigned>(found & all));
  return {count, std::popcount(all) - count};
}

int score_of(const NameMatch& match) {
  const Likeness& like = match.like;
  int score = like.score - (match.weak ? for_weak_alias : 0);
  if (like.only_common && (like.fewer > 0 || (like.more > 0 && like.is_near()))) score -= for_common_names;
  if (match.birth == BirthFit::same_day) score += for_same_day;
  if (match.birth == BirthFit::other_day) score -= for_other_day;
  if (match.birth == BirthFit::other_year) score -= for_other_year;
  return std::min(score, 100);
}
}  // namespace

ScreenedText::ScreenedText(std::string_view text) {
  NameWords all = name_words(text);
  if (all.empty()) return;
  const bool is_long = all.size() > part_words_max;
  for (std::size_t first = 0; is_long && first + part_words_max / 2 < all.size();
       first += part_words_max / 2) {
    const auto some = std::span(all).subspan(first, std::min(part_words_max, all.size() - first));
    Part& part = parts.emplace_back(Part{{some.begin(), some.end()}, {}});
    part.keys = index_keys(part.words);
  }
  auto keys = is_long ? std::vector{key_of_all_letters(all)} : index_keys(all);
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
  places_.shrink_to_fit();
  std::ranges::sort(places_, {}, &Place::hash);
  const auto bits = static_cast<unsigned>(std::bit_width(places_.size() / 4 + 1));
  shift_ = 32 - bits;
  buckets_.resize((std::size_t{1} << bits) + 1);
  for (const Place& place : places_) ++buckets_[(place.hash >> shift_) + 1];
  std::partial_sum(buckets_.begin(), buckets_.end(), buckets_.begin());
}

void ScreeningList::add(std::string_view text, std::size_t entry, bool is_alias, bool weak) {
  NameWords words = name_words(text);
  const auto all_words = bits_of(words);
  for (const IndexKey& key : index_keys(words))
    places_.push_back({key.hash, static_cast<std::uint32_t>(names_.size()), key.words, all_words});
  // With its legal form, one word is a company's whole name.
  const bool one_word = words.size() == 1 && !words.front().exact && text.find(' ') == text.npos;
  names_.push_back(
      {std::move(words), text, static_cast<std::uint32_t>(entry), weak || (is_alias && one_word)});
}

std::span<const ScreeningList::Place> ScreeningList::bucket_of(std::uint32_t hash) const {
  const auto bucket = hash >> shift_;
  return std::span(places_).subspan(buckets_[bucket], buckets_[bucket + 1] - buckets_[bucket]);
}

std::vector<std::uint32_t> ScreeningList::candidates(const ScreenedText::Part& part) const {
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
    const auto [our_words, more] = found_and_not(ours, all_ours);
    const auto [their_words, fewer] = found_and_not(listed, all_listed);
    return std::min(our_words, their_words) < pairs_needed(more, fewer) ||
           (more > 0 && fewer > (more > further_names_max ? 0 : 1));
  });
  return names;
}

std::vector<NameMatch> ScreeningList::matches(const ScreenedText& text, std::optional<Date> born,
                                              bool near) const {
  std::vector<NameMatch> all;
  for (const auto& part : text.parts)
    for (const auto place : candidates(part)) {
      const Name& name = names_[place];
      const Likeness like = likeness(part.words, name.words);
      if (like.score < alike_score || (like.is_near() && !near)) continue;
      all.push_back({name.entry, name.text, like, name.weak, birth_fit(entries_[name.entry], born)});
      all.back().score = score_of(all.back());
    }
  std::ranges::sort(all, {},
                    [](const NameMatch& one) { return std::tuple(one.entry, -one.score, one.listed); });
  all.erase(
      std::unique(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.entry == b.entry; }),
      all.end());
  return all;
}

}  // namespace settled
