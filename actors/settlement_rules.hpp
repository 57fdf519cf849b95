// What a rail's answer and the clock mean for one settlement. These functions read the actor's state, and
// send nothing. `asked_at` is the time of the steady clock at which the rail was called.
#pragma once
#include "actors/settlement.hpp"

namespace settled {

/// The transitions that follow from an answer in the settlement's current state.
AdvanceSettlement step_for(const SettlementState& state, const Attempt& attempt, Micros asked_at);
/// True if the bank has not executed the payment and never will.
bool last_word(const SettlementState& state, const Attempt& attempt, Micros asked_at);
/// True if the ledger has the same answer already.
bool nothing_new(const SettlementState& state, const AdvanceSettlement& step);
void expire(AdvanceSettlement& step, const SettlementState& state, const Text& why);

/// The time that a customer has left to approve a collection; negative if it is over.
std::chrono::microseconds left_to_approve(const SettlementState& state);
std::chrono::microseconds left_to_reach_customer(const SettlementState& state);
/// A customer must not be asked after leaving the shop, whatever has kept the request back.
bool customer_has_left(const SettlementState& state);
/// The cut-off of the order. If people held the connector while the order waited, it has at least
/// `warns_before` after their release. 0: it has no cut-off.
Micros cut_off_of(const SettlementState& state, const ConnectorHold& hold);
/// True if `transaction_timeout` has passed since the first send.
bool timed_out(const SettlementState& state);
/// True if the connector's max_attempts allows no further send after so many that proved absent.
bool attempts_spent(const SettlementState& state, int absences);

}  // namespace settled
