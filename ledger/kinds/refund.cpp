// The accounts of a transfer, swapped. The fee goes back in proportion.
#include "domain/wallets/fees.hpp"
#include "ledger/kinds/plan_steps.hpp"
#include "text/catalogue/accounts.hpp"

namespace settled {

Objection plan_refund(const PlanFacts&, Draft& draft) {
  Settlement& s = draft.s;
  const Settlement& paid = draft.original;
  if (at_operators(paid.order) && !claim_refund(s.order, paid, paid.order.owner))
    return Refusal{Errc::illegal_transition, input::subject, say_account("no_transfer"),
                   verbatim("POST /api/v1/refunds, settlectl payment refund")};
  if (auto refusal = claim_refund(s.order, paid, paid.order.payee_owner)) return refusal;
  if (paid.order.flow != Flow::transfer || paid.status != Status::COMPLETED)
    return Refusal{
        Errc::illegal_transition, input::subject,
        say_account("no_refund", paid.id.text(), to_string(paid.order.kind()), to_string(paid.status)),
        say_account("completed_transfer")};
  if (auto refusal = take_refund_amount(s.order, paid)) return refusal;
  s.order.parent = paid.id;
  s.order.payer.phone = paid.order.payee.phone;
  s.order.payee.phone = paid.order.payer.phone;
  s.order.obligation_id = paid.order.obligation_id;
  s.debit_account = paid.credit_account;
  s.credit_account = paid.debit_account;
  // The fee goes the other way, too, so the other side of the order bears it.
  take_part_of_fee(s, paid, paid.refunded + s.order.amount.minor, paid.refunded);
  s.payee_pays_fee = !paid.payee_pays_fee;

  return std::nullopt;
}
}  // namespace settled
