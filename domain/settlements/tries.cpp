#include "domain/settlements/tries.hpp"

#include "domain/payouts/payout.hpp"
#include "domain/reconciliation/open_items.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/payer_charge.hpp"
#include "domain/settlements/reasons.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/tries.hpp"

#include <algorithm>
#include <map>

namespace settled {
namespace {
/// It has ended unpaid here, and its bank has paid it all the same.
bool paid_late(const Try& one) {
  const Settlement& s = one.settlement;
  if (!final_status(s.status) || s.status == Status::COMPLETED) return false;
  const Position now = position_of(s, one.history.facts, Reliance::with_lines);
  return now.surplus > now.came_back;
}

}  // namespace

bool ended_as_paid_before(const Settlement& s) { return s.failure_code == to_string(Errc::already_resolved); }

FoundReasons may_repeat(std::string id, Text sentence) {
  return {found_reason(ReasonKind::possible_duplicate, std::move(id), std::move(sentence))};
}

FoundReasons doubt_about(const Try& one) {
  const Settlement& s = one.settlement;
  const auto id = s.id.text();
  if (s.stopped == Stop::recalled) return may_repeat(id, say_try("after_recall", id));
  if (s.status == Status::COMPLETED) return {};
  if (ended_as_paid_before(s))
    return may_repeat(id, and_also(verbatim(id), say_merchant("paid_before_restore")));
  if (s.failure_code == to_string(Errc::rejected_in_review))
    return may_repeat(id, say_try("after_rejection", id));
  if (failed_for_compliance(s) ||
      std::ranges::count(one.history.facts, FactKind::barred, &PaymentFact::kind) > 0)
    return {found_reason(ReasonKind::repeats_refused, id, say_try("replay_after_compliance", id))};
  const bool came_back = position_of(s, one.history.facts, Reliance::with_lines).came_back > 0;
  if ((one.history.at_its_bank || one.history.may_be_paid) && !came_back)
    return may_repeat(id, say_try("replay_of_accepted", id));
  return {};
}

namespace {
Clearance by_doubts(std::span<const Try> tries) {
  for (const Try& one : tries)
    if (auto found = doubt_about(one); !found.empty()) return {std::move(found)};
  return {};
}

Clearance refused_for(const Try& one, Errc code, Text why, Text remedy = {}) {
  return {{}, Refusal{code, input::subject, std::move(why), std::move(remedy)}, one.settlement};
}

Clearance refused_as_paid(const Try& one) {
  const auto id = one.name();
  if (paid_late(one))
    return refused_for(one, one.settlement->order.job ? Errc::already_resolved : Errc::illegal_transition,
                       say_try("bank_paid_after_all", id), say_try("see_its_break"));
  return refused_for(one, Errc::already_resolved, say_try("other_try_pays", id));
}
}  // namespace

SettlementId id_of_whole(const Settlement& s) {
  return s.order.payout.id ? SettlementId{s.order.payout.id.uuid} : s.id;
}

SettlementId first_try_of(const Settlement& s) {
  return s.order.first_try ? s.order.first_try : id_of_whole(s);
}

bool has_tries(const SettlementOrder& order) {
  return !fills_a_float(order) && !out_of_transit(order) && !gives_back(order);
}

std::vector<Try> rivals_of(const Try& one, std::vector<Try> all) {
  const Settlement& s = one.settlement;
  std::map<SettlementId, SettlementId> parents{{s.id, s.order.parent}};
  for (const Try& each : all) parents.emplace(each.settlement->id, each.settlement->order.parent);
  const auto follows = [&](SettlementId later, SettlementId earlier) {
    for (auto at = parents.find(later); at != parents.end(); at = parents.find(at->second))
      if (at->second == earlier) return true;
    return false;
  };
  std::erase_if(all, [&](const Try& each) {
    const Settlement& other = each.settlement;
    // Its second leg says what it has paid.
    if (into_transit(other.order) &&
        std::ranges::any_of(parents, [&](const auto& link) { return link.second == other.id; }))
      return true;
    const bool same_payout = s.order.payout.id && other.order.payout.id == s.order.payout.id;
    return other.id == s.id || (same_payout && !follows(other.id, s.id) && !follows(s.id, other.id));
  });
  if (const auto [netting, amount] = one.history.netted; netting) {
    Settlement paid{.order = s.order, .status = Status::COMPLETED};
    paid.order.amount.minor = amount;
    all.push_back({.settlement = std::move(paid), .netting = netting});
  }
  return all;
}

bool may_have_paid(const Try& one) {
  const Settlement& s = one.settlement;
  if (s.status != Status::COMPLETED) return !final_status(s.status) || paid_late(one);
  if (charge_for(one) > 0) return true;
  // The payer may have got a return that the bank never made, or that was of a second debit.
  const auto in_vain = given_in_vain(s, one.history.facts, Reliance::with_lines);
  if (in_vain == 0 || !s.compensated_by) return in_vain > 0;
  // A compensation needs no return. It stands until a second debit or a write-off belies it.
  const Position now = position_of(s, one.history.facts, Reliance::with_lines);
  return now.surplus > 0 || now.lost < in_vain;
}

Clearance clearance_to_repeat(const Try& earlier, std::span<const Try> rivals) {
  const Settlement& s = earlier.settlement;
  if (may_have_paid(earlier)) return refused_as_paid(earlier);
  if (s.stopped == Stop::recalled || s.stopped == Stop::dismissed)
    return refused_for(earlier, Errc::illegal_transition,
                       s.stopped == Stop::recalled ? say_try("was_recalled", s.id.text())
                                                   : say_try("was_dismissed", s.id.text()),
                       say_try("a_new_order"));
  Clearance found = by_doubts({&earlier, 1});
  for (const Try& rival : rivals) {
    if (!may_have_paid(rival)) continue;
    const PayoutId other = rival.settlement->order.payout.id;
    // A client may mean two payouts with one reference. Two people can say so.
    if (s.order.job || other == s.order.payout.id || paid_late(rival)) return refused_as_paid(rival);
    found.review = may_repeat(other.text(), say_try("equal_payout_since", other.text()));
  }
  return found.is_clear() ? by_doubts(rivals) : found;
}

Clearance clearance_of_new_order(std::span<const Try> tries) {
  const auto paid = std::ranges::find_if(tries, may_have_paid);
  return paid == tries.end() ? by_doubts(tries) : refused_as_paid(*paid);
}

NewOrder new_order(const SettlementOrder& order, bool in_payroll_of_orders) {
  // An order between banks has the creditor's account in its metadata.
  const bool of_order = order.flow == Flow::between_banks && !order.allow_repeat && !order.metadata.empty();
  return {&order, of_order || (in_payroll_of_orders && order.payee.id)};
}

bool may_have_equal(const NewOrder& fresh) {
  return !fresh.order->obligation_id.empty() && (is_slice(*fresh.order) || fresh.of_order_file);
}

std::int64_t whole_amount(const SettlementOrder& order) {
  return order.payout.amount != 0 ? order.payout.amount : order.amount.minor;
}

bool is_equal(const NewOrder& fresh, const SettlementOrder& known) {
  const SettlementOrder& order = *fresh.order;
  if (order.obligation_id != known.obligation_id || order.amount.currency != known.amount.currency ||
      whole_amount(order) != whole_amount(known))
    return false;
  if (is_slice(order) && is_slice(known))
    return order.payer.account == known.payer.account && order.payee.id == known.payee.id;
  const auto& [row, other] = order.job ? std::tie(order, known) : std::tie(known, order);
  return fresh.of_order_file && row.job && row.payee.id && other.flow == Flow::between_banks &&
         bare_reference(other.metadata).find(bare_reference(row.payee.id.id)) != std::string::npos;
}

Refusal refusal_of(Stop why) {
  if (why == Stop::compliance) return {Errc::blocked_party, "", say_try("stopped_for_compliance")};
  if (why == Stop::replaced) return {Errc::cancelled, "", say_merchant("account_was_replaced")};
  if (why == Stop::restored) return {Errc::cancelled, "", say_try("stopped_by_restore")};
  return {Errc::cancelled, "",
          why == Stop::recalled ? say_try("stopped_by_recall") : say_try("earlier_slice_taken")};
}

}  // namespace settled
