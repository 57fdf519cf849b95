#include "api/transfers.hpp"

#include "api/idempotency.hpp"
#include "api/settlements.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/payments.hpp"

namespace settled {
namespace {
bool is_sender(const Viewer& viewer, const Settlement& s) {
  return is_transfer(s.order) && (viewer.of_the_house() || viewer.owner == s.order.owner);
}

void find_by_own_id(const FrontContext& context, const RequesterPtr& requester,
                    const ListSettlements& question, const std::string& caller, const WithTransfer& then) {
  const auto choose = [=](Requester& asker, const SettlementPage& page) {
    const bool among_several = !question.caller.empty();
    if (page.items.empty())
      return asker.decline(
          not_found(among_several ? say_payment("several_transfers") : say_account("no_transfer")));
    if (!page.next || among_several) return then(page.items.front());
    auto own = question;
    own.caller = caller;
    find_by_own_id(context, requester, own, caller, then);
  };
  context.search<SettlementPage>(question, requester, choose, Text());
}
}  // namespace

NewSettlement new_transfer(const Client& client, SettlementOrder order, std::string key,
                           const std::string& trace_id) {
  order.owner = client.only_owner();
  const auto digest_of = [key](const SettlementOrder& o) { return transfer_digest(o, key); };
  return with_digest(std::move(key), std::move(order), trace_id, digest_of);
}

void find_transfer(const FrontContext& context, const RequesterPtr& requester, const std::string& caller,
                   const Uuid& id, const WithTransfer& then) {
  context.ask<SettlementFound>(&FrontActors::reader, ReadSettlement{{id}}, requester,
                               [=](Requester& asker, const SettlementFound& found) {
                                 const Settlement& s = found.settlement;
                                 if (found.found && owns(asker.viewer, s) &&
                                     (stays_inside(s.order) || s.order.flow == Flow::to_another_house))
                                   return then(s);
                                 ListSettlements question{.obligation_id = to_string(id), .limit = 1};
                                 only_transfers_of(asker.viewer, question);
                                 std::erase(question.flows,
                                            Flow::refund);  // it has the transfer_id of its transfer
                                 find_by_own_id(context, requester, question, caller, then);
                               });
}

void cancel_transfer(const FrontContext& context, const RequesterPtr& requester,
                     const CancelSettlement& request, const WithTransfer& then) {
  find_settlement_if(is_sender, say_account("no_transfer"), context, requester, request.id, [=](auto&&...) {
    cancel_unchecked(context, requester, request, [then](const Settlement& s, const Aftermath&) { then(s); });
  });
}

}  // namespace settled
