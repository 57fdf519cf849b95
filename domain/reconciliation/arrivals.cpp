// Finds the arrivals of own transfers among the lines that matching has left. The whole transfer is booked,
// so what a bank has kept on the way is an ordinary difference afterwards.
#include "domain/books/total.hpp"
#include "domain/reconciliation/differences.hpp"
#include "domain/settlements/kinds.hpp"

#include <algorithm>

namespace settled {

std::vector<const LeftItem*> lines_of_arrival(const OwnTransfer& transfer, const Leftovers& left) {
  const Settlement& s = transfer.settlement;
  const auto amount = transfer.committed();
  // People may record a transfer some days after they have made it.
  const auto first_day = s.created_at / one_day - (needs_no_rail(s.order) ? 7 : 0);
  std::vector<const LeftItem*> named, equal;
  for (const LeftItem& line : left.items) {
    if (line.name.of != ItemName::Of::line || line.standing != ItemStanding::alone || line.amount <= 0 ||
        line.reversal || line.beneficiary.account)
      continue;
    if (line.own_transfer == s.id) named.push_back(&line);
    if (line.amount == amount && !line.ours && !line.own_transfer && !line.of_hub_notice &&
        line.day >= first_day)
      equal.push_back(&line);
  }
  const bool is_plain = equal.size() == 1 && transfer.awaits_arrival() &&
                        std::ranges::count(left.awaited, amount, &OwnTransfer::committed) == 1;
  return named.empty() && is_plain ? equal : named;
}

std::vector<OwnArrival> arrivals_in(const Leftovers& left) {
  std::vector<OwnArrival> all;
  for (const OwnTransfer& transfer : left.awaited) {
    auto lines = lines_of_arrival(transfer, left);
    std::erase_if(lines, [&](const LeftItem* line) {
      return line->disputed || (!line->evidence && left.doubts_go_to_suspense);
    });
    Total shown = 0;
    for (const LeftItem* line : lines) shown += line->amount;
    if (transfer.awaits_arrival() && is_all_but_charges(as_balance(shown), transfer.committed()))
      all.push_back({transfer.settlement->id, lines.front()->name.id, lines.front()->ours});
  }
  return all;
}
}  // namespace settled
