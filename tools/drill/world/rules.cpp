#include "tools/drill/world/rules.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace settled::drill::world {

void judge_arrival(Obligation& obligation, const Transfer& transfer) {
  const auto& reference = transfer.order.reference;
  if (obligation.transfer_of(reference)) obligation.findings.push_back(reference + " was sent twice");
  for (const Stop& stop : obligation.stops) {
    const bool has_ended = stop.paid && stop.paid->out() == stop.paid->announced;
    if (!has_ended && transfer.arrived > stop.at && !stop.leaving.contains(transfer.message_id))
      obligation.findings.push_back(fmt::format("{} has left after {}", reference, stop.why));
  }
}

std::int64_t judge_end(Obligation& obligation, const Booked& booked) {
  const auto find = [&](std::string what) { obligation.findings.push_back(std::move(what)); };
  const auto amount = obligation.amount;
  // Its bank has advised a return that it never made, so the payer could be charged for another try.
  const auto is_charged_in_vain = [&](const Transfer* one) {
    return booked.charged.contains(one->order.reference) &&
           one->fate.phantom == sandbox::Fate::Phantom::returned &&
           std::ranges::any_of(obligation.transfers, [&](const Transfer* other) {
             return other != one && booked.charged.contains(other->order.reference);
           });
  };
  std::int64_t out = 0, due = 0, planted = 0;
  for (const Transfer* transfer : obligation.transfers) {
    const auto& reference = transfer->order.reference;
    const bool charged = booked.charged.contains(reference),
               given_up = obligation.given_up.contains(reference);
    out += transfer->out();
    if (is_charged_in_vain(transfer)) planted += amount;
    // What comes back cancels a second debit first.
    if (charged || obligation.written_off.contains(reference)) due += std::min(amount, transfer->out());
    if (!charged && !given_up && transfer->out() > 0)
      find(fmt::format("the bank has paid {}, and the ledger has ended it unpaid by itself", reference));
    planted += given_up ? transfer->debited : std::max<std::int64_t>(0, transfer->debited - amount);
  }
  // What stays of a second debit beside another charged try is a loss, and not the payer's.
  due = std::min(due, amount);
  if (booked.charge_max > amount)
    find(fmt::format("the payer was charged {} for an obligation of {}", booked.charge_max, amount));
  else if (booked.charge != due)
    find(fmt::format("the payer has paid {}; by the banks' books it owes {}", booked.charge, due));
  if (out > 0 && booked.charged.empty())
    find(fmt::format("the banks have paid {}, and the payer could not be charged", out));

  const auto loss = out - due;
  for (const std::int64_t sum : obligation.write_offs)
    if (sum > planted)
      find(fmt::format("{} was written off; the seed has planted a loss of {}", sum, planted));
  if (booked.in_open_breaks > loss)
    find(fmt::format("breaks of {} stay open; the house has lost {}", booked.in_open_breaks, loss));
  return loss;
}

}  // namespace settled::drill::world
