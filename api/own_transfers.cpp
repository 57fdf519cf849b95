#include "api/own_transfers.hpp"

#include "api/idempotency.hpp"
#include "domain/settlements/reasons.hpp"
#include "text/catalogue/house/books.hpp"

namespace settled {

NewSettlement new_own_transfer(SettlementOrder order, std::string key, const std::string& trace_id) {
  return with_digest(std::move(key), std::move(order), trace_id, &own_transfer_digest);
}

void find_own_transfer(const FrontContext& context, const RequesterPtr& requester, SettlementId id,
                       const std::function<void(const OwnTransfer&)>& then) {
  context.ask<OwnTransferPage>(&FrontActors::bookkeeper, ListOwnTransfers{id}, requester,
                               [=](Requester& asker, const OwnTransferPage& found) {
                                 if (!id || found.items.empty())
                                   return asker.decline(not_found(say_books("no_own_transfer", id.text())));
                                 then(found.items.front());
                               });
}

void sign_as_first(const FrontContext& context, const RequesterPtr& requester, const Caller& caller,
                   const Submission& ordered, const std::function<void(const OperatorAction*)>& then) {
  const Settlement& s = ordered.settlement;
  // Nobody signs for a match with a sanctions list without having read it.
  if (ordered.kind != Submission::Kind::accepted || s.waiting != Waiting::compliance || !caller.person ||
      find_reason(s.reasons, ReasonKind::sanctions_match))
    return then(nullptr);
  const auto reason = s.order.purpose.empty() ? std::string(to_string(s.order.own.type)) : s.order.purpose;
  context.ask_besides<ActionAnswered>(
      &FrontActors::ledger, ProposeAction{caller, ActionKind::decide, s.id, "release", reason, ""}, requester,
      [then](Requester&, const ActionAnswered* asked) {
        then(asked && asked->refusal.code == Errc::ok ? &asked->action : nullptr);
      });
}
}  // namespace settled
