// A payment that has taken a second way has several lines and entries, in both directions: two debits,
// returns in parts, a loss that was written off. They are matched together as soon as both sides have the
// same sum.
#include "domain/reconciliation/matcher.hpp"

#include <algorithm>
#include <map>
#include <unordered_map>
#include <unordered_set>

namespace settled {
namespace {
class PaymentPass {
 public:
  explicit PaymentPass(Matcher& matcher) : m_(matcher) {}

  void run() {
    find_references();
    if (wanted_.empty()) return;
    for (const auto& key : m_.in.lines.keys)
      if (m_.lines.alone(key.item) && m_.lines[key.item].ours) link({true, key.item}, key.hash);
    for (const auto& key : m_.in.entries.keys)
      if (m_.entries.alone(key.item)) link({false, key.item}, key.hash);
    for (const auto& [booking, item] : m_.in.bookings)
      if (const auto line = line_of(item);
          line && m_.entries.alone(booking) && roots_.contains({true, *line}))
        join({false, booking}, {true, *line});

    std::map<Item, Group> groups;
    for (const auto& [item, above] : roots_) {
      Group& group = groups[root_of(item)];
      (item.first ? group.lines : group.entries).push_back(item.second);
    }
    for (const auto& [root, group] : groups) match(group);
  }

 private:
  using Item = std::pair<bool, std::uint32_t>;  // whether it is a line, and its place
  struct Group {
    Matcher::List lines, entries;
  };

  std::optional<std::uint32_t> line_of(const ItemName& item) const {
    return item.of == ItemName::Of::line ? m_.lines.place_of(item.id) : std::nullopt;
  }

  /// A plain debit is no reason to look: there may be a million.
  void find_references() {
    const auto& keys = m_.in.lines.keys;
    for (std::size_t i = 0; i < keys.size(); ++i) {
      const OpenItem& line = m_.lines[keys[i].item];
      const bool is_sum = i != line.first_key || (i + 1 < keys.size() && keys[i + 1].item == keys[i].item);
      if (line.ours && m_.lines.alone(keys[i].item) && (line.amount > 0 || line.reversal || is_sum))
        wanted_.insert(keys[i].hash);
    }
    for (const auto& key : m_.in.entries.keys)
      if (m_.entries[key.item].lacks_line && m_.entries.alone(key.item)) wanted_.insert(key.hash);
    // Entries in both directions wait for their lines, or until they are overdue.
    const auto& entries = m_.in.entries.keys;
    for (auto first = entries.begin(), end = first; first != entries.end(); first = end) {
      bool in = false, out = false, overdue = true;
      for (; end != entries.end() && end->hash == first->hash; ++end) {
        if (!m_.entries.alone(end->item)) continue;
        const OpenItem& entry = m_.entries[end->item];
        (entry.amount > 0 ? in : out) = true;
        overdue = overdue && m_.in.overdue(entry);
      }
      if (in && out) (overdue ? wanted_ : both_ways_).insert(first->hash);
    }
    if (both_ways_.empty()) return;
    for (const auto& key : keys)
      if (m_.lines[key.item].ours && m_.lines.alone(key.item) && both_ways_.contains(key.hash))
        wanted_.insert(key.hash);
  }

  Item root_of(Item item) {
    for (roots_.try_emplace(item, item); roots_.at(item) != item;)
      item = roots_.at(item) = roots_.at(roots_.at(item));
    return item;
  }

  void join(Item a, Item b) {
    const Item root = root_of(b);
    roots_.at(root_of(a)) = root;
  }

  void link(Item item, std::uint64_t reference) {
    if (wanted_.contains(reference)) join(item, first_with_.try_emplace(reference, item).first->second);
  }

  void match(const Group& group) {
    if (m_.lines.sum(group.lines) != m_.entries.sum(group.entries)) return;
    // What one client has sent does not make the bank's word vanish.
    const auto some = [&](auto is) {
      return std::ranges::any_of(group.lines, [&](std::uint32_t line) { return is(m_.lines[line]); });
    };
    if (some([](const OpenItem& line) { return line.amount < 0; }) &&
        some([](const OpenItem& line) { return line.amount > 0; }) &&
        some([](const OpenItem& line) { return line.evidence; }) &&
        some([](const OpenItem& line) { return !line.evidence; }))
      return;
    m_.match(group.lines.empty()     ? MatchReason::given_back
             : group.entries.empty() ? MatchReason::reversed
                                     : MatchReason::reference,
             group.lines, group.entries);
  }

  Matcher& m_;
  std::unordered_set<std::uint64_t> wanted_, both_ways_;
  std::unordered_map<std::uint64_t, Item> first_with_;
  std::map<Item, Item> roots_;
};
}  // namespace

void match_by_payment(Matcher& m) { PaymentPass(m).run(); }

}  // namespace settled
