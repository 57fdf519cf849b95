// What the decider looks up for dead letters and returns.
#include "ledger/commit/decider.hpp"
#include "text/catalogue/payouts.hpp"

#include <algorithm>

namespace settled {

Submission Decider::replay(const Caller& caller, const OpenSettlements::Item& item,
                           const SettlementPtr& dead) {
  if (auto refusal = cannot_replay(dead)) return {.refusal = std::move(*refusal)};
  const auto key = successor_key(dead);
  const std::string_view keys[] = {key};
  if (const auto known = store_.find_keys(dead->caller, keys); !known.empty()) {
    const KnownSettlement& next = known.front();
    if (next.request_digest == item.order.request_digest)
      return {.kind = Submission::Kind::replayed, .settlement = next.settlement};
    return {.refusal = {Errc::already_resolved, "path:id",
                        say_payout("slice_followed", dead->id.text(), next.settlement->id.text())}};
  }
  // Each bank that has had it before may have paid after all.
  OpenSettlements::Item again = item;
  for (SettlementId id = dead->id; id;) {
    const auto tried = id == dead->id ? std::optional(dead) : recorded(id);
    const BreakHistory past = store_.break_history(id);
    if (!tried || (*tried)->status == Status::COMPLETED || past.may_be_paid)
      return {.refusal = {Errc::illegal_transition, "path:id", say_payout("slice_may_be_paid", id.text()),
                          say_payout("look_at_its_break")}};
    if (past.at_its_bank) {
      again.admission.waiting = Waiting::compliance;
      again.admission.waiting_detail = say_payout("replay_of_accepted", id.text());
    }
    id = (*tried)->order.parent;
  }
  return book_.orders.open(caller, again, batch_.rows, dead);
}

std::optional<ActionAnswered> Decider::book_returns(const BookReturns& request) {
  // This batch may have booked the same money by a break, and the database does not show that yet.
  if (!batch_.rows.breaks.empty()) return std::nullopt;
  std::vector<SettlementId> ids(request.payments.size());
  std::transform(request.payments.begin(), request.payments.end(), ids.begin(),
                 [](const ReturnedPayment& one) { return one.settlement; });
  const auto rows = recorded(ids);
  if (!rows) return std::nullopt;
  ActionAnswered answer;
  for (std::size_t i = 0; i < ids.size(); ++i)
    answer.parts.push_back(
        book_.returns.book(request.payments[i], (*rows)[i], store_.break_history(ids[i]), batch_.rows));
  return answer;
}
}  // namespace settled
