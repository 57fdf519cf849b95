// The steps that several flows have in their plans.
#pragma once
#include "domain/wallets/fees.hpp"
#include "ledger/kinds/kinds.hpp"

namespace settled {

/// Notes the account in `place`, or returns why there is none.
Objection take(AccountId& place, Result<AccountId> found);
/// None: it was never needed.
AccountId transit_account(const PlanFacts& facts, const Settlement& s);

// An order of a participant may move only its own money. An order of the house gets the owner of that money.

/// `field` and `name`: how the order names the account, which may not exist.
Objection claim_account(const PlanFacts& facts, SettlementOrder& order, const AccountRow* account,
                        const char* field, const std::string& name);
Objection claim_named_account(const PlanFacts& facts, SettlementOrder& order);
/// Of an order that gives `paid` back. `holder` has its money.
Objection claim_refund(SettlementOrder& order, const Settlement& paid, const std::string& holder);

/// The wallet or vostro that the client has named.
Result<AccountId> usable_named_account(const PlanFacts& facts, const SettlementOrder& order);
/// Notes the fee of the schedule.
Objection charge(const PlanFacts& facts, Settlement& s, Charged what);
/// Without an amount, the order gives back all that is left of `paid`. Refuses more than that.
Objection take_refund_amount(SettlementOrder& order, const Settlement& paid);

/// The same over operators, where refunds take their time: one after the other, and none that leaves a rest
/// which an operator would not move.
Objection take_next_refund(const PlanFacts& facts, SettlementOrder& order, const Settlement& paid);
Objection leaves_too_little(const PlanFacts& facts, const SettlementOrder& order, const Settlement& paid);
/// Why the money that this brings into transit could not go on now.
Objection no_way_on(const PlanFacts& facts, const Settlement& collection);

/// Chooses operator and connector, and notes our account at that operator.
Objection over_an_operator(const PlanFacts& facts, Draft& draft);
/// From the named account to a wallet at an operator, with the fee of a payout.
Objection pay_out_to_a_wallet(const PlanFacts& facts, Draft& draft);
Objection from_transit_to_a_wallet(const PlanFacts& facts, Draft& draft);
Objection from_transit_to_a_bank(const PlanFacts& facts, Draft& draft);

}  // namespace settled
