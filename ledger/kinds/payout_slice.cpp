// Debits the named account, and credits our treasury accounts and the fee. The plan is of the whole payout,
// or of the whole dead letter that it replays.
#include "ledger/kinds/kinds.hpp"
#include "ledger/kinds/plan_steps.hpp"
#include "text/catalogue/payouts.hpp"

namespace settled {
namespace {

/// Slices that wait hold nothing, so they are counted here.
Objection payer_is_short(const PlanFacts& facts, const Settlement& s) {
  const AccountRow& payer = facts.core.accounts().at(s.debit_account);
  const auto needed = must_add(s.order.amount.minor, s.fee),
             promised = facts.open.slices().promised(payer.id);
  const auto free = facts.funds.spendable(payer, s);
  if (free < needed) return about_field(input::amount, facts.funds.insufficient(payer, s, needed));
  if (free - promised >= needed) return std::nullopt;
  return Refusal{Errc::insufficient_funds, input::amount,
                 say_payout("promised_to_payouts", format_for_people(needed, payer.currency),
                            format_for_people(promised, payer.currency))};
}

}  // namespace

Objection plan_payout_slice(const PlanFacts& facts, Draft& draft) {
  Settlement& s = draft.s;
  SettlementOrder& order = s.order;
  const Settlement& dead = draft.original;
  // It might be cut otherwise than before, so its banks could not recognise it. So no client may repeat it by
  // itself.
  if (facts.settings.quarantined())
    return Refusal{Errc::illegal_transition, "", say_payout("no_payout_in_quarantine")};
  if (auto refusal = claim_named_account(facts, order)) return refusal;
  if (auto refusal = take(s.debit_account, usable_named_account(facts, order))) return refusal;
  if (auto refusal = facts.funds.beyond_senders_tier(s)) return refusal;
  if (auto refusal = facts.slicer.find_bank(order)) return refusal;
  if (auto refusal = charge(facts, s, Charged::payout)) return refusal;
  if (dead.id) {
    ensure(order.amount == dead.order.amount && s.debit_account == dead.debit_account,
           "a replay changes only where the money goes");
    take_whole_fee(s, dead);
  }
  if (auto refusal = payer_is_short(facts, s)) return refusal;

  order.payout.id = dead.id ? dead.order.payout.id : PayoutId{s.id.uuid};
  order.payout.amount = order.amount.minor;
  order.payer.name = facts.core.accounts().whole(facts.core.accounts().at(s.debit_account)).name;
  if (const Customer* customer = facts.funds.customers().of_wallet(s.debit_account))
    order.payer.name = customer->name;
  auto slices = facts.slicer.cut(s, order.job ? 1 : slices_max);
  if (!slices) {
    // A file pauses for both kinds of shortage.
    if (order.job && slices.refusal().code == Errc::operator_funds)
      slices.refusal().code = Errc::insufficient_funds;
    return std::move(slices.refusal());
  }
  draft.slices = std::move(*slices);
  s.credit_account = draft.slices.front().account;
  s.queue_if_short = false;
  return std::nullopt;
}
}  // namespace settled
