// Matches one item with several of the other side that add up to it. Only a whole is a match: all of a file,
// of a party on one day, or of a day. Any other combination may be chance, and is a suggestion.
#include "domain/reconciliation/matcher.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <tuple>

namespace settled {
namespace {
class TotalPass {
 public:
  /// `one_line`: one line against many entries. Otherwise one entry against many lines.
  TotalPass(Matcher& matcher, bool one_line)
      : m_(matcher),
        one_line_(one_line),
        ones_(one_line ? matcher.lines : matcher.entries),
        many_(one_line ? matcher.entries : matcher.lines) {}

  void match_wholes() {
    for (const auto reason : {MatchReason::file_total, MatchReason::party_total, MatchReason::day_total}) {
      const List ones = takers(ones_, one_line_);
      if (!ones.empty()) match_wholes(reason, ones, wholes(reason));
    }
  }

  void suggest_some() {
    constexpr std::size_t searches_max = 200;
    List ones = takers(ones_, one_line_);
    ones.resize(std::min(ones.size(), searches_max));
    const List all = ones.empty() ? List() : takers(many_, !one_line_);
    for (const std::uint32_t one : ones)
      if (const auto parts = only_combination(ones_[one], all); !parts.empty())
        suggest(MatchReason::some_total, one, parts);
  }

 private:
  using List = Matcher::List;
  using Wholes = std::multimap<Matcher::Sum, List>;

  List takers(const Matcher::Side& side, bool are_lines) const {
    List all;
    for (std::uint32_t place = 0; place < side.size(); ++place)
      if (side.alone(place) && (are_lines ? is_plain(side[place]) : side[place].day >= m_.in.first_day))
        all.push_back(place);
    return all;
  }

  Wholes wholes(MatchReason reason) const {
    const auto whole_of = [&](std::uint32_t place) {
      const OpenItem& item = many_[place];
      return std::tuple(item.amount < 0, reason == MatchReason::file_total ? item.file : 0,
                        reason == MatchReason::party_total ? item.party : 0,
                        reason == MatchReason::file_total ? 0 : item.day);
    };
    List all = takers(many_, !one_line_);
    std::erase_if(all, [&](std::uint32_t place) {
      return (reason == MatchReason::file_total && many_[place].file == 0) ||
             (reason == MatchReason::party_total && many_[place].party == 0);
    });
    std::stable_sort(all.begin(), all.end(), [&](auto a, auto b) { return whole_of(a) < whole_of(b); });
    Wholes found;
    for (auto first = all.begin(); first != all.end();) {
      const auto end =
          std::find_if(first, all.end(), [&](auto place) { return whole_of(place) != whole_of(*first); });
      if (end - first > 1) found.emplace(many_.sum({first, end}), List(first, end));
      first = end;
    }
    return found;
  }

  bool fits(const OpenItem& one, const OpenItem& part) const {
    return std::abs(one.day - part.day) <= m_.in.tolerance_days && !other_parties(one.party, part.party);
  }

  void match_wholes(MatchReason reason, const List& ones, const Wholes& wholes) {
    constexpr std::size_t pairs_max = 10'000;
    std::vector<std::pair<std::uint32_t, const List*>> pairs;
    std::map<std::uint32_t, int> wholes_of_one;
    std::map<const List*, int> ones_of_whole;
    for (const std::uint32_t one : ones)
      for (auto [at, end] = wholes.equal_range(ones_[one].amount); at != end; ++at) {
        const List& parts = at->second;
        if ((reason == MatchReason::party_total && many_[parts.front()].party != ones_[one].party) ||
            !std::all_of(parts.begin(), parts.end(),
                         [&](auto part) { return fits(ones_[one], many_[part]); }))
          continue;
        if (pairs.size() == pairs_max) return;  // sums tell nothing here
        pairs.emplace_back(one, &parts);
        ++wholes_of_one[one];
        ++ones_of_whole[&parts];
      }
    for (const auto& [one, parts] : pairs) {
      const bool described =
          ones_[one].described ||
          std::any_of(parts->begin(), parts->end(), [&](auto part) { return many_[part].described; });
      if (wholes_of_one[one] > 1 || ones_of_whole[parts] > 1 ||
          (reason == MatchReason::day_total && described))
        suggest(reason, one, *parts);
      else
        one_line_ ? m_.match(reason, only(one), *parts) : m_.match(reason, *parts, only(one));
    }
  }

  void suggest(MatchReason reason, std::uint32_t one, const List& parts) {
    if (one_line_)
      m_.suggest(reason, only(one), parts);
    else
      m_.suggest(reason, parts, only(one));
  }

  /// Items that follow one another, or any two or three of a few. Empty unless there is exactly one way.
  List only_combination(const OpenItem& one, const List& all) const {
    constexpr std::size_t few = 24;
    List near;
    std::copy_if(all.begin(), all.end(), std::back_inserter(near), [&](std::uint32_t place) {
      const OpenItem& part = many_[place];
      return many_.alone(place) && fits(one, part) && (part.amount < 0) == (one.amount < 0) &&
             std::abs(part.amount) < std::abs(one.amount);
    });
    std::set<List> ways;
    Matcher::Sum rest = std::abs(one.amount);
    for (auto first = near.begin(), end = near.begin(); end != near.end() && ways.size() < 2;) {
      rest -= std::abs(many_[*end++].amount);
      while (rest < 0) rest += std::abs(many_[*first++].amount);
      if (rest == 0) ways.emplace(first, end);
    }
    const auto consider = [&](List parts) {
      if (many_.sum(parts) == one.amount) ways.insert(std::move(parts));
    };
    for (std::size_t a = 0; near.size() <= few && a < near.size(); ++a)
      for (std::size_t b = a + 1; b < near.size(); ++b) {
        consider({near[a], near[b]});
        for (std::size_t c = b + 1; c < near.size(); ++c) consider({near[a], near[b], near[c]});
      }
    return ways.size() == 1 ? *ways.begin() : List();
  }

  Matcher& m_;
  const bool one_line_;
  const Matcher::Side &ones_, &many_;
};
}  // namespace

void match_by_total(Matcher& m) {
  for (const bool one_line : {true, false}) TotalPass(m, one_line).match_wholes();
  for (const bool one_line : {true, false}) TotalPass(m, one_line).suggest_some();
}
}  // namespace settled
