// Matches what shares a reference, and finds what shares one but has another amount.
#include "domain/reconciliation/matcher.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <unordered_set>

namespace settled {
namespace {
class ReferencePass {
 public:
  explicit ReferencePass(Matcher& matcher) : m_(matcher) {}

  void run() {
    match_bookings();
    for (std::uint32_t line = 0; line < m_.lines.size(); ++line)
      if (m_.lines.alone(line)) match_line(line);
    match_several_lines();
    match_opposites(m_.lines, m_.in.lines.keys, true);
    match_by_payment(m_);
    find_other_amounts();
    keep_bookings_with_their_lines();
    match_opposites(m_.entries, m_.in.entries.keys, false);
  }

 private:
  using List = Matcher::List;
  using Key = OpenItems::Key;

  void match_bookings() {
    for (const auto& [booking, item] : m_.in.bookings) {
      if (item.of == ItemName::Of::gap) m_.match(MatchReason::unexplained, {}, only(booking));
      // Even a match that a person has undone is made again, because its fees would be booked twice.
      if (item.of == ItemName::Of::fees) {
        m_.out.matches.add(MatchReason::fees, {}, only(booking));
        m_.entries.mark(only(booking), ItemStanding::matched);
      }
      const bool of_line = item.of == ItemName::Of::line;
      if (!of_line && item.of != ItemName::Of::entry) continue;
      const Matcher::Side& side = of_line ? m_.lines : m_.entries;
      const auto place = side.place_of(item.id);
      if (!place || !side.alone(*place) || !m_.entries.alone(booking)) continue;
      const auto amount = m_.entries[booking].amount;
      if (of_line && side[*place].amount == amount)
        m_.match(MatchReason::booked, only(*place), only(booking));
      else if (of_line)
        bookings_.emplace(*place, booking);
      else if (side[*place].amount == -amount)
        m_.match(MatchReason::booked, {}, List{*place, booking});
    }
  }

  /// The entries that are alone, go the same way, and share a reference with the line. In their order.
  const List& entries_of(std::uint32_t line, bool both_ways = false) {
    // A word that thousands of lines and entries share would cost their product.
    constexpr std::ptrdiff_t few = 8;
    found_.clear();
    const auto &own = m_.in.lines.keys, &all = m_.in.entries.keys;
    for (auto key = own.begin() + m_.lines[line].first_key; key != own.end() && key->item == line; ++key) {
      const auto [first, end] = std::equal_range(all.begin(), all.end(), *key,
                                                 [](const Key& a, const Key& b) { return a.hash < b.hash; });
      if (end - first > few && (steps_left_ -= end - first) < 0) continue;
      for (auto at = first; at != end; ++at)
        if (m_.entries.alone(at->item) && !m_.has_other_owner(line, at->item) &&
            (both_ways || (m_.entries[at->item].amount < 0) == (m_.lines[line].amount < 0)))
          found_.push_back(at->item);
    }
    std::sort(found_.begin(), found_.end());
    found_.erase(std::unique(found_.begin(), found_.end()), found_.end());
    return found_;
  }

  /// A line whose fee was booked by itself is matched with that booking instead.
  bool is_entry_less_its_fee(std::uint32_t line, const List& named) const {
    const auto& fees = m_.in.fees_in_lines;
    if (line >= fees.size() || fees[line] <= 0 || named.size() != 1 || bookings_.contains(line)) return false;
    const OpenItem &own = m_.lines[line], &entry = m_.entries[named.front()];
    return own.amount + fees[line] == entry.amount && !own.reversal && !entry.taken_back;
  }

  void match_line(std::uint32_t line) {
    const List& named = entries_of(line);
    if (named.empty()) return;
    const auto amount = m_.lines[line].amount;
    if (m_.entries.sum(named) == amount || is_entry_less_its_fee(line, named))
      return match_or_part(only(line), named);
    // A line with several references of ours is all of these payments, or it has another amount.
    if (m_.lines[line].ours) return;
    List equal;
    std::copy_if(named.begin(), named.end(), std::back_inserter(equal),
                 [&](std::uint32_t entry) { return m_.entries[entry].amount == amount; });
    if (equal.size() == 1) match_or_part(only(line), equal);
  }

  void match_or_part(Matcher::Places lines, Matcher::Places entries) {
    if (m_.match(MatchReason::reference, lines, entries)) return;
    if (m_.rests_on_upload(lines, entries)) return;  // they wait
    m_.lines.mark(lines, m_.awaits_evidence(lines, entries) ? ItemStanding::suggested : ItemStanding::parted);
  }

  /// For each entry, the lines that are alone and name only this one.
  std::map<std::uint32_t, List> lines_by_entry() {
    std::map<std::uint32_t, List> all;
    for (std::uint32_t line = 0; line < m_.lines.size(); ++line)
      if (m_.lines.alone(line) && entries_of(line).size() == 1) all[found_.front()].push_back(line);
    return all;
  }

  void match_several_lines() {
    for (const auto& [entry, lines] : lines_by_entry())
      if (m_.lines.sum(lines) == m_.entries[entry].amount) match_or_part(lines, only(entry));
  }

  /// What one client has sent does not make the bank's word vanish.
  static bool cancel_one_another(const OpenItem& a, const OpenItem& b) {
    return (a.ours || a.reversal || b.reversal) && a.evidence == b.evidence;
  }

  using Likeness = std::pair<std::uint64_t, std::int64_t>;  // a reference and an amount

  /// How many open lines have each. Any word can be a reference of a stranger, even a date. If two lines
  /// share it, it does not say which of them a reversal takes back.
  std::map<Likeness, int> strangers_with_a_reversal() const {
    std::set<std::int64_t> reversed;
    for (std::uint32_t line = 0; line < m_.lines.size(); ++line)
      if (m_.lines.alone(line) && m_.lines[line].reversal) reversed.insert(-m_.lines[line].amount);
    std::map<Likeness, int> counts;
    for (const Key& key : m_.in.lines.keys)
      if (const OpenItem& line = m_.lines[key.item];
          m_.lines.alone(key.item) && !line.ours && reversed.contains(line.amount))
        ++counts[{key.hash, line.amount}];
    return counts;
  }

  /// Two items of one side with one reference, of which the second takes the first back.
  void match_opposites(const Matcher::Side& side, const std::vector<Key>& keys, bool are_lines) {
    const auto alike = are_lines ? strangers_with_a_reversal() : std::map<Likeness, int>();
    std::map<Likeness, std::uint32_t> waiting;
    for (const Key& key : keys) {
      const OpenItem& item = side[key.item];
      // Until their time is over, the bank may still show both entries.
      if (!side.alone(key.item) || (!are_lines && !m_.in.overdue(item))) continue;
      if (const auto same = alike.find({key.hash, item.amount}); same != alike.end() && same->second > 1)
        continue;
      const auto other = waiting.find({key.hash, -item.amount});
      if (other == waiting.end() || !side.alone(other->second)) {
        if (waiting.size() < opposites_max) waiting.insert_or_assign({key.hash, item.amount}, key.item);
        continue;
      }
      const List both{std::min(other->second, key.item), std::max(other->second, key.item)};
      if (!are_lines)
        m_.match(MatchReason::given_back, {}, both);
      else if (cancel_one_another(item, side[other->second]))
        m_.match(MatchReason::reversed, both, {});
    }
  }

  /// The amounts of the credits that are alone, and have no reference of ours.
  std::unordered_set<std::int64_t> unnamed_credits() const {
    std::unordered_set<std::int64_t> amounts;
    for (std::uint32_t line = 0; line < m_.lines.size(); ++line)
      if (m_.lines.alone(line) && m_.lines[line].amount > 0 && is_plain(m_.lines[line]))
        amounts.insert(m_.lines[line].amount);
    return amounts;
  }

  /// Money that went to suspense and out again is no difference of the line. So if the payment's entries in
  /// both directions leave just one of them, the line is compared with all.
  void add_what_cancels(std::uint32_t line, List& entries) {
    const auto left = m_.entries.sum(entries_of(line, true));
    if (std::ranges::any_of(entries, [&](auto entry) { return m_.entries[entry].amount == left; }))
      entries = found_;
  }

  void find_other_amounts() {
    const auto siblings = lines_by_entry();
    const auto unnamed = unnamed_credits();
    for (std::uint32_t line = 0; line < m_.lines.size(); ++line) {
      if (!m_.lines.alone(line) || m_.lines[line].charge || entries_of(line).empty()) continue;
      List entries = found_, lines{line};
      if (const auto same = siblings.find(entries.front()); entries.size() == 1 && same != siblings.end())
        std::copy_if(same->second.begin(), same->second.end(), std::back_inserter(lines), [&](auto other) {
          return other > line && m_.lines.alone(other) && !m_.lines[other].charge;
        });
      if (m_.rests_on_upload(lines, entries)) {
        m_.let_uploads_wait(lines);
        std::erase_if(lines, [&](auto one) { return !m_.lines.alone(one); });
        if (lines.empty()) continue;
      }
      if (m_.lines[line].ours && entries.size() > 1) add_what_cancels(line, entries);
      for (auto [at, end] = bookings_.equal_range(line); at != end; ++at)
        if (m_.entries.alone(at->second)) entries.push_back(at->second);
      std::sort(entries.begin(), entries.end());
      entries.erase(std::unique(entries.begin(), entries.end()), entries.end());
      // What followed from a misread amount is taken back whole.
      if (m_.lines.sum(lines) != m_.entries.sum(entries))
        std::erase_if(entries, [&](auto entry) { return m_.entries[entry].taken_back; });
      // Of two returns of one payment, the bank may have booked one without our reference.
      if (m_.lines[line].ours && m_.lines.sum(lines) != m_.entries.sum(entries))
        std::erase_if(entries, [&](auto entry) {
          return !m_.entries[entry].funding && unnamed.contains(m_.entries[entry].amount);
        });
      if (entries.empty()) continue;
      if (m_.lines.sum(lines) == m_.entries.sum(entries)) {
        if (!m_.match(bookings_.contains(line) ? MatchReason::booked : MatchReason::reference, lines,
                      entries))
          m_.lines.mark(lines, ItemStanding::parted);
        continue;
      }
      m_.out.differences.add(MatchReason::reference, lines, entries);
      m_.lines.mark(lines, ItemStanding::differs);
      m_.entries.mark(entries, ItemStanding::differs);
    }
  }

  /// The line of a payment in flight has no entry yet. The booking of its difference is not overdue for that.
  void keep_bookings_with_their_lines() {
    for (const auto& [line, booking] : bookings_)
      if (m_.lines.alone(line) && m_.entries.alone(booking))
        m_.entries.mark(only(booking), ItemStanding::differs);
  }

  static constexpr std::size_t opposites_max = 200'000;

  Matcher& m_;
  std::multimap<std::uint32_t, std::uint32_t> bookings_;  // of a part of a line's amount, by line
  List found_;
  std::ptrdiff_t steps_left_ = 100'000'000;
};
}  // namespace

void match_by_reference(Matcher& m) { ReferencePass(m).run(); }
}  // namespace settled
