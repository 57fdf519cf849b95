#include "api/settlements.hpp"

#include "domain/bank.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/requests.hpp"
#include "text/catalogue/tries.hpp"

namespace settled {
namespace {
bool is_payer(const Viewer& viewer, const Settlement& s) { return pays(viewer, s.order); }
}  // namespace

Result<NewSettlement> new_order(const Client& client, OrderIn in, std::string key,
                                const std::string& trace_id) {
  if (!client.bank.empty() && !one_bank(in.order.payer.bank, client.bank))
    return Refusal{Errc::forbidden, "/from_bank",
                   say_request("not_your_bank", client.id, in.order.payer.bank),
                   client.bank == no_bank ? say_request("participant_no_bank") : verbatim(client.bank)};
  const auto digest = order_digest(in);
  decltype(NewSettlement::digest_with) digest_with;
  if (has_several_members(in.order.metadata))
    digest_with = [in](const std::string& metadata) {
      OrderIn other = in;
      other.order.metadata = metadata;
      return order_digest(other);
    };
  // A day that was not asked for is no earliest day. What "today" is depends on the window's zone, not on
  // UTC.
  if (in.order.settlement_date != in.asked_date) in.order.settlement_date.clear();
  NewSettlement fresh{std::move(key), digest, std::move(in.order), trace_id, std::move(in.former_key)};
  fresh.digest_with = std::move(digest_with);
  return fresh;
}

void find_settlement_if(Concerns concerns, Text otherwise, const FrontContext& context,
                        const RequesterPtr& requester, SettlementId id, const WithSettlement& then) {
  context.ask<SettlementFound>(
      &FrontActors::reader, ReadSettlement{id}, requester,
      [concerns, then, otherwise = std::move(otherwise)](Requester& asker, const SettlementFound& found) {
        if (!found.found || !concerns(asker.viewer, found.settlement))
          return asker.decline(not_found(otherwise));
        then(found.settlement, found.after);
      });
}

void find_settlement(const FrontContext& context, const RequesterPtr& requester, SettlementId id,
                     const WithSettlement& then) {
  find_settlement_if(sees, say_account("no_such_settlement"), context, requester, id, then);
}

void await_settlement(const FrontContext& context, const RequesterPtr& requester,
                      const SettlementPtr& recorded, std::chrono::milliseconds patience,
                      const WithSettlement& then) {
  if (final_status(recorded->status)) return then(recorded, {});
  context.await(recorded->id, patience, [=](const SettlementPtr* now) {
    if (now) return guarded(requester, [&] { then(*now, {}); });
    context.ask_besides<SettlementFound>(&FrontActors::reader, ReadSettlement{recorded->id}, requester,
                                         [=](Requester&, const SettlementFound* found) {
                                           if (!found) return then(recorded, {});
                                           then(found->found ? found->settlement : recorded, found->after);
                                         });
  });
}

void cancel_unchecked(const FrontContext& context, const RequesterPtr& requester,
                      const CancelSettlement& request, const WithSettlement& then) {
  context.ask<ActionAnswered>(&FrontActors::intake, request, requester,
                              [then](Requester& asker, const ActionAnswered& answered) {
                                if (answered.refusal.code == Errc::ok) return then(answered.settlement, {});
                                asker.decline(answered.refusal);
                              });
}

void cancel_settlement(const FrontContext& context, const RequesterPtr& requester,
                       const CancelSettlement& request, const WithSettlement& then) {
  const auto cancel = [=](auto&&...) { cancel_unchecked(context, requester, request, then); };
  if (requester->viewer.of_the_house()) return cancel();
  find_settlement_if(is_payer, say_request("not_paid_by_your_bank"), context, requester, request.id, cancel);
}

void order_again(const FrontContext& context, const RequesterPtr& requester, const Caller& caller,
                 const Settlement& ended, const std::string& trace_id,
                 const std::function<void(const Submission&)>& then) {
  if (auto refusal = cannot_retry(ended)) return requester->decline(std::move(*refusal));
  OrderIn in{.order = ended.order};
  in.order.settlement_date.clear();  // its day is over: the order goes into the next session
  if (at_operators(in.order)) {      // It is a new payment, for which each operator may be chosen again.
    in.order.parent = {};
    in.order.tried.clear();
    if (!in.order.named_operator) in.order.payee.bank.clear();
  }
  const auto digest = order_digest(in);
  SubmitSettlements again{.caller = caller,
                          .orders = {{"retry-" + ended.id.text(), digest, std::move(in.order), trace_id}}};
  again.orders.front().earlier_try = ended.id;
  context.ask<Submissions>(&FrontActors::intake, std::move(again), requester,
                           [then](Requester&, const Submissions& answer) { then(answer.results.at(0)); });
}

void retry_settlement(const FrontContext& context, const RequesterPtr& requester, const Caller& caller,
                      SettlementId id, const std::string& trace_id,
                      const std::function<void(const Submission&)>& then) {
  const auto send_again = [=](const Settlement& ended, const Aftermath&) {
    if (at_operators(ended.order) && !may_disburse(requester->viewer, ended))
      return requester->decline(
          {Errc::forbidden, "", say_try("retry_needs_scope"), verbatim("transfers:write")});
    order_again(context, requester, caller, ended, trace_id, then);
  };
  find_settlement_if(is_payer, say_account("no_such_settlement"), context, requester, id, send_again);
}

}  // namespace settled
