// What the state of a settlement allows people to do with it. The ledger refuses by these functions, and the
// API lists what they do not refuse. Funds and a quarantine are checked only when the action is asked for.
#pragma once
#include "domain/settlements/action.hpp"
#include "domain/settlements/settlement.hpp"

namespace settled {

/// What has happened around a settlement since its end. Its own row does not say it.
struct Aftermath {
  bool may_be_paid = false;       // a break says, or has said, that its bank may have paid after all
  bool may_be_unpaid = false;     // the same, that its bank has not paid
  bool paid_late = false;         // a break that is still open says that its bank has paid
  bool goes_on = false;           // a settlement that follows it or gives it back is open
  SettlementId replaced_by = {};  // the same order, sent after its end
  bool has_surplus = false;       // its bank has debited more than its payer was charged, and has kept that
};
/// False if no aftermath could change what it allows.
bool has_aftermath(const Settlement& s);

std::optional<Refusal> cannot_cancel(const Settlement& s);
/// The ledger also refuses the new order if the obligation has another payment.
std::optional<Refusal> cannot_retry(const Settlement& s);
/// Refuses a payment whose payer has its money again, by a compensation or by a return.
std::optional<Refusal> given_back_before(const Settlement& s, bool rest_will_do = false);

/// Why two people cannot decide this about the settlement.
std::optional<Refusal> cannot_decide(ActionKind kind, std::string_view verdict, const Settlement& s,
                                     const Aftermath& after);

}  // namespace settled
