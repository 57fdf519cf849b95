// Which items of a comparison need an explanation.
#include "domain/reconciliation/differences.hpp"

#include <algorithm>
#include <unordered_map>

namespace settled {

std::int64_t sum_of(const OpenItems& side, ItemGroups::Places places) {
  std::int64_t sum = 0;
  for (const std::uint32_t place : places)
    if (const auto more = checked_add(sum, side.items[place].amount)) sum = *more;
  return sum;
}

Leftovers leftovers_of(const MatchInput& in, const Matching& matching,
                       const std::vector<std::int64_t>& of_others) {
  std::unordered_map<std::uint32_t, std::int64_t> differences;  // by the first line
  for (std::size_t n = 0; n < matching.differences.size(); ++n) {
    const auto group = matching.differences[n];
    differences.emplace(group.lines.front(),
                        sum_of(in.lines, group.lines) - sum_of(in.entries, group.entries));
  }
  Leftovers left{.items = {},
                 .first_day = in.first_day,
                 .last_due = in.last_day - in.due_days,
                 .doubts_go_to_suspense = in.distrusts_uploads};
  for (std::uint32_t place = 0; place < matching.lines.size() && left.items.size() < Leftovers::items_max;
       ++place) {
    const OpenItem& line = in.lines.items[place];
    const auto standing = matching.lines[place];
    const auto differs = differences.find(place);
    if ((standing > ItemStanding::parted && differs == differences.end()) ||
        std::binary_search(of_others.begin(), of_others.end(), line.id))
      continue;
    left.items.push_back({.name = {ItemName::Of::line, line.id},
                          .amount = differs == differences.end() ? line.amount : differs->second,
                          .day = line.day,
                          .standing = standing});
  }
  // In production, a suggestion that people leave alone does not hide its entry for good.
  const auto may_be_missing = [&](ItemStanding entry) {
    return entry == ItemStanding::alone || (entry == ItemStanding::suggested && in.distrusts_uploads);
  };
  std::set<std::size_t> openings;
  for (const auto& [place, item] : in.bookings)
    if (item.of == ItemName::Of::opening && in.distrusts_uploads) openings.insert(place);
  const auto most = left.items.size() + Leftovers::items_max;
  for (std::size_t place = 0; place < matching.entries.size() && left.items.size() < most; ++place)
    if (const OpenItem& entry = in.entries.items[place]; may_be_missing(matching.entries[place]) &&
                                                         (entry.day >= in.first_day || entry.taken_back) &&
                                                         (in.overdue(entry) || openings.contains(place)))
      left.items.push_back({.name = {ItemName::Of::entry, entry.id},
                            .amount = -entry.amount,
                            .day = entry.day,
                            .lacks_line = entry.lacks_line,
                            .taken_back = entry.taken_back,
                            .was_opening = openings.contains(place)});
  if (matching.opening_difference != 0)
    left.items.push_back(
        {.name = {ItemName::Of::opening, 0}, .amount = matching.opening_difference, .day = in.first_day});
  return left;
}

bool returns_an_unseen_debit(const LeftItem& line) {
  const PaymentOfLine& payment = line.payment;
  return line.amount > 0 && payment.posting < 0 && payment.status == Status::ROLLED_BACK &&
         payment.late_break == PaymentOfLine::LateBreak::never;
}

}  // namespace settled
