// Money that another house sends. The same checks run twice: before our yes, where they refuse it, and when
// it has arrived, where they send it to suspense.
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "ledger/checks/account_checks.hpp"
#include "ledger/operations/order_opener.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/house/incoming.hpp"
#include "text/json/json_text.hpp"

namespace settled {
std::optional<Refusal> SettlementSteps::cannot_credit(const Settlement& s) const {
  const AccountRow* wallet = core_.accounts().find(s.credit_account);
  if (!wallet) return Refusal{Errc::unknown_account, "", say_incoming("names_no_wallet")};
  if (wallet->status != AccountStatus::open)
    return Refusal{Errc::account_closed, "", say_account("this_account_closed", wallet->id.text())};
  if (funds_.customers().frozen(s))
    return Refusal{Errc::account_unavailable, "", say_incoming("wallet_is_frozen")};
  if (auto refusal = checks_.screener.refusal_of_parties(s)) return refusal;
  if (breaks_.find(Breaks::bank_notice, s.id))
    return Refusal{Errc::invalid_value, "", say_incoming("rail_has_objected")};
  if (auto refusal = too_much_for(*wallet, s.order.amount)) return refusal;
  // An open one counts for the ceilings already.
  const Money more{open_.find(s.id) ? 0 : s.order.amount.minor, s.order.amount.currency};
  return funds_.beyond_receivers_tier({.order = {.amount = more}, .credit_account = wallet->id}, "");
}

void SettlementSteps::turn_to_suspense(Settlement& s, const Text& why, LedgerBatch& batch) {
  const auto meant = s.credit_account ? "It is for " + s.credit_account.text() + ". " : "";
  s.order.metadata = JsonObject{}.text(not_credited_member, meant + why.in(Lang::en)).done();
  s.order.flow = Flow::not_credited;
  // Its merchant must neither count on the money, nor learn of a list.
  s.order.payee = {};
  s.order.owner.clear();
  s.fee = s.tax = 0;
  s.fee_account = s.tax_account = {};
  s.payee_pays_fee = false;
  s.credit_account = core_.own_account(AccountKind::suspense, s.order.amount.currency, settings_.ids,
                                       settings_.clock(), batch);
}

void SettlementSteps::place_arrival(Settlement& s, LedgerBatch& batch) {
  if (s.order.flow == Flow::from_another_house) {
    const auto refusal = cannot_credit(s);
    if (!refusal) return;
    turn_to_suspense(s, refusal->detail, batch);
    batch.redirected.emplace_back(s);
  }
  // The reason may have a name, so the payment keeps it: the text of a break goes into an event.
  breaks_.open({settings_.ids()}, Breaks::not_credited, subject_of(s),
               s.id.text() +
                   " has come from another house, and is in suspense; its metadata says why. Close this "
                   "break to an account, or refund the payment.",
               settings_.clock(), core_, batch);
}

Submission OrderOpener::open_incoming(Settlement s, const OpenSettlements::Item& item, LedgerBatch& batch) {
  const Arrival& arrival = *item.order.arrival;
  if (!arrival.is_final && settings_.recovering())
    return {.refusal = {Errc::account_unavailable, "", say_incoming("not_while_restoring")}};
  Draft draft{s};
  if (auto refusal = plan(facts_, draft)) return {.refusal = std::move(*refusal)};
  auto against = arrival.objection.empty() ? steps_.cannot_credit(s)
                                           : Refusal{Errc::invalid_value, "", arrival.objection};
  if (!against && !arrival.is_final && item.admission.refusal.code != Errc::ok)
    against = item.admission.refusal;
  OrderCheck checked{CheckMoment::opening, s};
  if (!against) checked.risk = checks_.risk.assess_new(s);
  // A scheme cannot wait for a review.
  if (checked.risk && !checked.risk->found.empty())
    against = Refusal{Errc::risk_refused, "", sentence_of(checked.risk->found)};
  if (against && !arrival.is_final) return {.refusal = std::move(*against)};

  // From here on it cannot fail.
  if (against) steps_.turn_to_suspense(s, against->detail, batch);
  steps_.open_house_accounts(s, batch);
  s.connector = arrival.connector;
  s.bank_reference = s.order.obligation_id;
  s.next_cut_off = 0;
  steps_.lock_and_send(s, s.created_at, batch);
  s.accepted_at = s.created_at;
  auto row = record(std::move(s), item.order.idempotency_key, item.order.request_digest, batch);
  count(row->caller, row, row->order.amount, checked, batch);
  return {.kind = Submission::Kind::accepted, .settlement = std::move(row)};
}

OrderPreview OrderOpener::preview_incoming(Settlement s) const {
  Draft draft{s};
  if (auto refusal = plan(facts_, draft)) return {.refusal = std::move(*refusal)};
  const AccountRow* wallet = core_.accounts().find(s.credit_account);
  if (s.order.amount.minor > 0 || !wallet || wallet->status != AccountStatus::open)
    return {.refusal = steps_.cannot_credit(s).value_or(Refusal{})};
  const Customer* customer = checks_.funds.customers().of_wallet(wallet->id);
  return {.payee = customer ? customer->name : core_.accounts().whole(*wallet).name};
}

std::optional<Refusal> OrderOpener::cannot_return(const Settlement& paid) const {
  if (paid.order.flow != Flow::not_credited || steps_.waits_in_suspense(paid.id)) return std::nullopt;
  return Refusal{Errc::already_resolved, input::subject, say_incoming("break_is_closed", paid.id.text()),
                 say_incoming("disburse_instead")};
}

}  // namespace settled
