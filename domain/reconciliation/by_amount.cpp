// Matches one line with one entry of the same amount and about the same day, if neither has a rival.
#include "domain/reconciliation/matcher.hpp"

#include <algorithm>
#include <tuple>

namespace settled {
namespace {
/// The items of one side that are alone, sorted so that those like a given item stand together.
class Lookalikes {
 public:
  Lookalikes(const Matcher::Side& side, bool by_party, DayNumber tolerance, const auto& takes_part)
      : side_(side), by_party_(by_party), tolerance_(tolerance) {
    for (std::uint32_t place = 0; place < side.size(); ++place)
      if (side.alone(place) && takes_part(side[place]) && (!by_party || side[place].party != 0))
        sorted_.push_back(place);
    std::stable_sort(sorted_.begin(), sorted_.end(),
                     [this](auto a, auto b) { return order(side_[a]) < order(side_[b]); });
  }

  const Matcher::List& all() const { return sorted_; }

  /// Without those of another party. More than `enough` are not looked for.
  Matcher::List like(const OpenItem& item) const {
    constexpr std::ptrdiff_t looked_at_max = 200;
    const auto first = std::partition_point(sorted_.begin(), sorted_.end(), [&](auto place) {
      return order(side_[place]) < order(item, -tolerance_);
    });
    const auto end = std::partition_point(
        first, sorted_.end(), [&](auto place) { return order(side_[place]) <= order(item, tolerance_); });
    Matcher::List found;
    for (auto at = first; at != end && found.size() < enough; ++at)
      // Among so many, any one counts as a rival.
      if (at - first >= looked_at_max || !other_parties(side_[*at].party, item.party)) found.push_back(*at);
    return found;
  }

 private:
  static constexpr std::size_t enough = 3;

  std::tuple<std::int64_t, PartyKey, DayNumber> order(const OpenItem& item, DayNumber shift = 0) const {
    return {item.amount, by_party_ ? item.party : 0, item.day + shift};
  }

  const Matcher::Side& side_;
  const bool by_party_;
  const DayNumber tolerance_;
  Matcher::List sorted_;
};

void match_lookalikes(Matcher& m, bool by_party) {
  const Lookalikes lines(m.lines, by_party, m.in.tolerance_days, is_plain);
  if (lines.all().empty()) return;
  const Lookalikes entries(m.entries, by_party, m.in.tolerance_days,
                           [&](const OpenItem& entry) { return entry.day >= m.in.first_day; });
  for (const std::uint32_t line : lines.all()) {
    const auto found = entries.like(m.lines[line]);
    const bool unique = found.size() == 1 && lines.like(m.entries[found.front()]) == Matcher::List{line};
    if (unique && (by_party || !m.lines[line].described)) {
      m.match(by_party ? MatchReason::amount_and_party : MatchReason::amount, only(line), found);
    } else if (!by_party) {
      for (const std::uint32_t entry : found)
        if (!other_parties(m.entries[entry].party, m.lines[line].party))
          m.suggest(MatchReason::amount, only(line), only(entry));
    }
  }
  if (by_party) return;
  // An entry may be beyond the few that were suggested for a line.
  for (const std::uint32_t entry : entries.all())
    if (m.entries.alone(entry))
      for (const std::uint32_t line : lines.like(m.entries[entry]))
        if (m.out.lines[line] == ItemStanding::suggested &&
            !other_parties(m.entries[entry].party, m.lines[line].party))
          m.suggest(MatchReason::amount, only(line), only(entry));
}
}  // namespace

void match_by_amount(Matcher& m) {
  match_lookalikes(m, true);
  match_lookalikes(m, false);
}
}  // namespace settled
