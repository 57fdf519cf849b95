#include "ledger/operations/order_opener.hpp"

#include "domain/access/access_key.hpp"
#include "domain/settlements/holds.hpp"
#include "domain/settlements/kinds.hpp"
#include "ledger/bank_reference.hpp"
#include "ledger/checks/account_checks.hpp"
#include "ledger/settlement_events.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/catalogue/tries.hpp"
#include "text/json/json_text.hpp"
#include "text/time.hpp"

#include <algorithm>

namespace settled {
namespace {
/// The receipt's members of an order that waits, as JSON without braces.
std::string opened_note(const Settlement& s) {
  JsonObject why;
  why.text("for", to_string(s.waiting)).text("detail", s.waiting_detail);
  if (s.release_at != 0) why.text("release_at", rfc3339(s.release_at));
  JsonObject json;
  json.text("value_date", s.value_date);
  if (s.next_cut_off != 0) json.text("next_cut_off", rfc3339(s.next_cut_off));
  json.raw("waiting", why.done());
  const auto object = json.done();
  return object.substr(1, object.size() - 2);
}

void count_refund(const Settlement& s, const SettlementPtr& original, LedgerBatch& batch) {
  if (s.order.flow != Flow::refund || s.status != Status::COMPLETED) return;
  Settlement given_back = original;
  given_back.refunded += s.order.amount.minor;
  batch.change_again(std::move(given_back), Status::COMPLETED);
}

/// As the order comes in: PENDING, and not decided yet.
Settlement new_settlement(const std::string& caller, const OpenSettlements::Item& item, Micros now) {
  Settlement s;
  s.id = item.id;
  s.caller = caller;
  s.order = item.order.order;
  s.connector = item.connector;
  s.reference = bank_reference_of(caller, item.order.idempotency_key);
  s.trace_id = item.order.trace_id;
  s.value_date = item.admission.value_date;
  s.next_cut_off = item.admission.next_cut_off;
  s.queue_if_short = item.admission.queue_if_short;
  s.created_at = now;
  return s;
}
}  // namespace

void OrderOpener::Checked::hold(Text why) {
  if (why.empty()) return;
  if (std::exchange(admission.waiting, Waiting::compliance) != Waiting::compliance)
    admission.waiting_detail = {};
  admission.waiting_detail = and_also(std::move(admission.waiting_detail), std::move(why));
}

std::optional<Refusal> OrderOpener::check_accounts(const OpenSettlements::Item& item, Draft& draft) const {
  Settlement& s = draft.s;
  if (item.connector.empty() && !at_operators(s.order) && !from_treasury(s.order))
    return no_connector(s.order);
  if (auto refusal = plan(facts_, draft)) return refusal;
  const AccountTable& accounts = core_.accounts();
  if (stays_inside(s.order)) s.order.payee_owner = accounts.owner(accounts.find(s.credit_account));
  for (const AccountId id : {s.debit_account, s.credit_account})
    if (const auto* a = accounts.find(id); a && a->status != AccountStatus::open)
      return Refusal{Errc::account_closed, id == s.debit_account ? input::payer_bank : input::payee_bank,
                     say_account("account_closed", id.text(), a->holder_name())};
  return std::nullopt;
}

void OrderOpener::check_beneficiary(const Settlement& s, Admission& admission) const {
  if (!from_treasury(s.order) || admission.waiting == Waiting::compliance) return;
  if (const auto refused = open_.refused_to(s.order.payee.id); !refused.empty()) {
    admission.waiting = Waiting::compliance;
    admission.waiting_detail = say_try("beneficiary_refused", refused.front().text());
  }
}

std::optional<Refusal> OrderOpener::ask_recovery(const Draft& draft, std::optional<Refusal> refusal,
                                                 Checked& found) const {
  using Next = Recovery::Verdict::Next;
  const std::string& connector =
      draft.slices.size() == 1 ? draft.slices.front().connector : draft.s.connector;
  auto verdict = recovery_.of_new_order(draft.s, draft.slices.size() > 1 ? "" : connector, refusal);
  if (verdict.next == Next::refuse) return std::move(verdict.why);
  found.may_be_paid = verdict.may_be_paid;
  if (verdict.next == Next::review) found.hold(std::move(verdict.why.detail));
  if (verdict.next == Next::wait && found.admission.waiting == Waiting::no) {
    found.admission.waiting = Waiting::window;
    found.admission.waiting_detail = std::move(verdict.why.detail);
  }
  return refusal;
}

void OrderOpener::screen_further_banks(const Draft& whole, Checked& found) const {
  for (std::size_t i = 1; screener_.has_lists() && i < whole.slices.size(); ++i) {
    if (whole.slices[i].account == whole.slices[i - 1].account) continue;
    Settlement slice = whole.s;
    facts_.slicer.apply(whole.slices[i], slice);
    found.hold(screener_.held_because(slice, found.admission.waiting_detail.in(Lang::en)));
  }
}

std::optional<Refusal> OrderOpener::screen(const Caller& caller, const Settlement& s, Checked& found) const {
  if (auto refusal = screener_.barred_party(s)) return refusal;
  if (!screener_.has_lists()) return std::nullopt;
  auto why = screener_.held_because(s, found.admission.waiting_detail.in(Lang::en));
  if (why.empty() || !gives_back(s.order)) {
    found.hold(std::move(why));
    return std::nullopt;
  }
  if (caller.participant.empty())
    return Refusal{Errc::blocked_party, input::subject, say_payment("refund_blocked")};
  return settings_.controls >= 2
             ? account_is_unavailable(true)
             : Refusal{Errc::blocked_party, input::subject, say_compliance("cannot_pay_now")};
}

std::optional<Refusal> OrderOpener::check_controls(const Caller& caller, Draft& draft, Checked& found) {
  Settlement& s = draft.s;
  Admission& admission = found.admission;
  if (admission.refusal.code != Errc::ok) return admission.refusal;
  if (auto refusal = revoked_meanwhile(facts_.records.records(), caller)) return refusal;

  if (auto refusal = screen(caller, s, found)) return refusal;
  if (is_own_transfer(s.order)) {
    if (auto refusal = own_.cannot_open(s)) return refusal;
    found.hold(own_.held_because(caller, s));
  }
  found.hold(on_behalf_.changes_beneficiary(caller, s, draft.original));
  found.whose = on_behalf_.in_whose_name(caller, s);
  found.taken = s.order.amount;
  if (settings_.by_effect() && !s.payee_pays_fee && !gives_back(s.order))
    found.taken.minor = must_add(found.taken.minor, s.fee);
  if (auto why = found.whose.empty() ? Text() : on_behalf_.beyond_daily_sum(caller, found.whose, found.taken);
      !why.empty()) {
    if (s.order.flow == Flow::refund)
      return Refusal{Errc::forbidden, input::subject, std::move(why), say_control("own_key_or_mandate")};
    found.hold(std::move(why));
  }
  // The house's own refund needs no review for this, but one that it has anyway shall cover it.
  if (auto why = funds_.takes_a_reserve(s);
      !why.empty() && (!caller.participant.empty() || admission.waiting == Waiting::compliance)) {
    if (s.order.flow == Flow::refund && !caller.participant.empty())
      return Refusal{Errc::insufficient_funds, input::subject, std::move(why), say_merchant("house_refunds")};
    found.hold(std::move(why));
  }
  if (review_outlasts_window(s.order) && admission.waiting == Waiting::compliance) s.next_cut_off = 0;
  found.risk = risk_check_.assess_risk(s, admission);
  if (found.risk && found.risk->admission) admission = *found.risk->admission;
  return check_own_rule(caller, s, found);
}

std::optional<Refusal> OrderOpener::check_own_rule(const Caller& caller, Settlement& s,
                                                   Checked& found) const {
  found.own_limit = on_behalf_.own_limit(caller, s);
  if (!found.own_limit || !on_behalf_.is_beyond(*found.own_limit, s.order.amount)) return std::nullopt;
  found.own_limit.reset();
  if (s.order.flow == Flow::refund)
    return Refusal{Errc::forbidden, input::subject, say_control("refund_above_own_sum", caller.participant),
                   say_control("send_as_transfer")};
  Admission& admission = found.admission;
  const bool by_house = std::exchange(admission.waiting, Waiting::compliance) == Waiting::compliance;
  admission.waiting_detail =
      for_own_second_person(caller.client, caller.participant, by_house ? admission.waiting_detail : Text());
  if (review_outlasts_window(s.order) && !by_house) s.next_cut_off = 0;
  return std::nullopt;
}

std::optional<Refusal> OrderOpener::check_funds(const Settlement& s, bool on_us, Checked& found) {
  const Waiting waiting = found.admission.waiting;
  const AccountRow* lacking = waiting == Waiting::no && !from_treasury(s.order)
                                  ? funds_.account_to_wait_for(s, open_.awaited())
                                  : nullptr;
  found.lacking = lacking;
  found.waits = waiting != Waiting::no || (lacking && (s.queue_if_short || found.may_be_paid));
  // A refund counts on its transfer in the commit that opens it, so it is paid now or not at all.
  if (found.waits && s.order.flow == Flow::refund) {
    Text why = lacking ? funds_.why_to_wait_for(*lacking, s) : found.admission.waiting_detail;
    // A participant must not read our balances and lists.
    if (!s.order.owner.empty())
      why = verbatim(std::string(to_string(lacking ? Waiting::liquidity : waiting)));
    return Refusal{Errc::illegal_transition, "", say_decision("refund_would_wait", why),
                   say_decision("refund_later")};
  }
  if (found.waits || from_treasury(s.order)) return open_.waiting().no_room_for(s.caller);
  return on_us && !lacking && !(found.risk && found.risk->refusal) ? funds_.cannot_receive(s) : std::nullopt;
}

void OrderOpener::begin(Settlement& s, const Checked& found, LedgerBatch& batch) {
  const Admission& admission = found.admission;
  if (found.risk && found.risk->refusal) {
    steps_.record_failed(s, *found.risk->refusal);
  } else if (admission.waiting != Waiting::no) {
    s.status = admission.waiting == Waiting::compliance ? Status::VALIDATING : Status::PENDING;
    s.waiting = admission.waiting;
    set_waiting_detail(s, admission.waiting_detail);
    s.release_at = admission.release_at;
  } else if (from_treasury(s.order)) {
    steps_.send_or_queue_slice(s, batch);
  } else if (!found.lacking) {
    steps_.lock_and_send(s, s.created_at, batch);
  } else if (found.waits) {
    s.waiting = Waiting::liquidity;
    set_waiting_detail(s, funds_.why_to_wait_for(*found.lacking, s));
    if (s.queue_if_short) open_.awaited().add(s.id, s.order.priority, found.lacking->id);
  } else {
    steps_.record_failed(s, funds_.insufficient(*found.lacking, s));
  }
}

SettlementPtr OrderOpener::record(Settlement s, std::string key, const Digest& digest, LedgerBatch& batch) {
  s.opened_as = s.status;
  s.opened_note = s.waiting == Waiting::no ? "" : opened_note(s);
  core_.event(batch, s.created_at, event_kind(s.status), s.id.uuid, opened_payload(s));
  SettlementPtr row(std::move(s));
  if (!final_status(row->status)) open_.keep(row);
  batch.opened.push_back({.settlement = row, .idempotency_key = std::move(key), .request_digest = digest});
  return row;
}

void OrderOpener::count(const Caller& caller, const Settlement& s, const Money& amount, const Checked& found,
                        LedgerBatch& batch) {
  const auto& risk = found.risk;
  if (risk && !risk->event.empty()) core_.event(batch, s.created_at, assessed_event, s.id.uuid, risk->event);
  if (s.status == Status::FAILED) return;
  if (risk && has_risk(s.order)) risk_.note(as_counted(risk->payment, s));
  if (found.own_limit) on_behalf_.count(*found.own_limit, amount, batch);
  // What two people have to release is not the work of one.
  const bool needs_people = s.waiting == Waiting::compliance;
  if (!found.whose.empty() && !needs_people) on_behalf_.count_on_behalf(caller, found.taken, batch);
}

Submission OrderOpener::open(const Caller& caller, const OpenSettlements::Item& item, LedgerBatch& batch,
                             const SettlementPtr& original) {
  Settlement s = new_settlement(caller.client, item, settings_.clock());
  if (item.order.arrival) return open_incoming(std::move(s), item, batch);
  Draft draft{s, original, item.on_us, item.full_rails};
  Checked found{item.admission};
  auto refusal = check_accounts(item, draft);
  if (!refusal) check_beneficiary(s, found.admission);
  if (!refusal) screen_further_banks(draft, found);
  if (!refusal) refusal = check_controls(caller, draft, found);
  if (!refusal && original->order.flow == Flow::not_credited) refusal = check_return(draft, found);
  refusal = ask_recovery(draft, std::move(refusal), found);
  if (!refusal) refusal = check_funds(s, item.on_us, found);
  if (refusal) return {.refusal = std::move(*refusal)};

  // From here on it cannot fail.
  steps_.open_house_accounts(s, batch);
  const Money amount = s.order.amount;
  if (found.risk && found.risk->refusal && !draft.slices.empty()) {  // it fails as a whole
    draft.slices.resize(1);
    draft.slices.front().amount = amount.minor;
  }
  Submission opened{.kind = Submission::Kind::accepted};
  for (auto& [part, key] : parts_of(facts_, draft, item.order.idempotency_key)) {
    begin(part, found, batch);
    SettlementPtr& place = opened.settlement->id ? opened.other_slices.emplace_back() : opened.settlement;
    place = record(std::move(part), std::move(key), item.order.request_digest, batch);
  }
  const SettlementPtr& row = opened.settlement;
  if (!draft.route.empty())
    core_.event(batch, row->created_at, routed_event, row->id.uuid, std::move(draft.route));
  count(caller, row, amount, found, batch);
  for (const SettlementPtr& slice : opened.other_slices)
    if (slice->locked_at != 0) risk_.agreed(slice);
  if (is_own_transfer(row->order)) own_.note_opened(caller, row, batch);
  count_refund(row, original, batch);
  return opened;
}

Result<SettlementPtr> OrderOpener::make_again(const std::string& client, const OpenSettlements::Item& item,
                                              const SettlementPtr& original, LedgerBatch& batch) {
  Settlement s = new_settlement(client, item, settings_.clock());
  Draft draft{s, original, true};
  if (auto refusal = check_accounts(item, draft)) return std::move(*refusal);
  if (auto refusal = steps_.cannot_pay_inside(s)) return std::move(*refusal);

  // From here on it cannot fail.
  steps_.open_house_accounts(s, batch);
  steps_.lock_and_send(s, s.created_at, batch);
  auto row = record(std::move(s), item.order.idempotency_key, {}, batch);
  count_refund(row, original, batch);
  return row;
}

OrderPreview OrderOpener::preview(const SettlementOrder& order) const {
  Settlement s{.order = order, .created_at = settings_.clock()};
  if (comes_unasked(order)) return preview_incoming(std::move(s));
  Draft draft{s};
  if (auto refusal = check_accounts({}, draft)) return {.refusal = std::move(*refusal)};
  OrderPreview found;
  const AccountTable& accounts = core_.accounts();
  for (const SliceCut& slice : draft.slices)
    found.route.push_back({slice.connector, accounts.whole(accounts.at(slice.account)).bank, slice.amount});
  if (draft.slices.empty())
    found.route.push_back({s.connector, outer_party(s.order).bank, order.amount.minor});
  return found;
}
}  // namespace settled
