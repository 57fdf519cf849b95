#include "ledger/operations/order_opener.hpp"

#include "domain/access/access_key.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "ledger/bank_reference.hpp"
#include "ledger/checks/account_checks.hpp"
#include "ledger/settlement_events.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/json/json_text.hpp"
#include "text/time.hpp"

#include <algorithm>

namespace settled {
namespace {
/// The receipt's members of an order that waits, as JSON without braces.
std::string opened_note(const Settlement& s) {
  JsonObject why;
  why.text("for", to_string(s.waiting)).text("detail", s.waiting_detail);
  why.raw("reasons", stored_form_of(s.reasons));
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

std::optional<Refusal> OrderOpener::cannot_wait(const OrderCheck& checked) const {
  const Settlement& s = checked.s;
  const bool waits = checked.effect == CheckEffect::wait || checked.effect == CheckEffect::review;
  if (!waits && !from_treasury(s.order)) return std::nullopt;
  if (s.order.flow != Flow::refund) return open_.waiting().no_room_for(s.caller);
  // A refund counts on its transfer in the commit that opens it, so it is paid now or not at all.
  for (const FoundReason& one : checked.found)
    if (one.why.code != Errc::ok) return one.why;
  // A participant must not read our balances and lists.
  const auto group = to_string(row_of(checked.found.front().reason.kind).waiting);
  const Text why = s.order.owner.empty() ? sentence_of(checked.found) : verbatim(std::string(group));
  return Refusal{Errc::illegal_transition, "", say_decision("refund_would_wait", why),
                 say_decision("refund_later")};
}

void OrderOpener::begin(Settlement& s, OrderCheck& checked, Micros release_at, LedgerBatch& batch) {
  if (checked.effect == CheckEffect::stop) {
    steps_.record_failed(s, checked.refusal());
  } else if (checked.effect != CheckEffect::no) {
    keep_back(s, checked);
    s.release_at = release_at;
    if (checked.lacks_funds && s.queue_if_short)
      open_.awaited().add(s.id, s.order.priority, checked.lacks_funds->id);
  } else if (from_treasury(s.order)) {
    steps_.send_or_queue_slice(s, batch);
  } else {
    steps_.lock_and_send(s, s.created_at, batch);
  }
}

SettlementPtr OrderOpener::record(Settlement&& s, std::string key, const Digest& digest, LedgerBatch& batch) {
  s.opened_as = s.status;
  s.opened_note = s.waiting == Waiting::no ? "" : opened_note(s);
  core_.event(batch, s.created_at, event_kind(s.status), s.id.uuid, opened_payload(s));
  SettlementPtr row(std::move(s));
  if (!final_status(row->status)) open_.keep(row);
  batch.opened.push_back({.settlement = row, .idempotency_key = std::move(key), .request_digest = digest});
  return row;
}

void OrderOpener::count(const Caller& caller, const Settlement& s, const Money& amount,
                        const OrderCheck& checked, LedgerBatch& batch) {
  const auto& risk = checked.risk;
  if (risk && !risk->event.empty()) core_.event(batch, s.created_at, assessed_event, s.id.uuid, risk->event);
  if (s.status == Status::FAILED) return;
  if (risk && has_risk(s.order)) risk_.note(as_counted(risk->payment, s));
  if (checked.participant_limit) on_behalf_.count(*checked.participant_limit, amount, batch);
  // An order that needs dual approval is not the work of one person.
  if (checked.on_behalf && checked.effect != CheckEffect::review)
    on_behalf_.count_on_behalf(caller, *checked.on_behalf, batch);
}

Submission OrderOpener::open(const Caller& caller, const OpenSettlements::Item& item, LedgerBatch& batch,
                             const SettlementPtr& original) {
  Settlement s = new_settlement(caller.client, item, settings_.clock());
  if (item.order.arrival) return open_incoming(std::move(s), item, batch);
  Draft draft{s, original, item.on_us, item.full_rails};
  auto refusal = check_accounts(item, draft);
  if (!refusal && item.admission.refusal.code != Errc::ok) refusal = item.admission.refusal;
  if (!refusal) refusal = revoked_meanwhile(facts_.records.records(), caller);
  if (!refusal) refusal = cannot_return(original);
  if (refusal) return {.refusal = checks_.recovery.refusal_of_new_order(s, std::move(*refusal))};
  auto checked = apply_checks(checks_, {.moment = CheckMoment::opening,
                                        .s = s,
                                        .known = item.admission.reasons,
                                        .caller = &caller,
                                        .draft = &draft,
                                        .awaited = &open_.awaited()});
  refusal = checked.effect == CheckEffect::refuse ? std::move(checked.refusal()) : cannot_wait(checked);
  if (refusal) return {.refusal = checks_.recovery.refusal_of_new_order(s, std::move(*refusal))};

  // From here on it cannot fail.
  steps_.open_house_accounts(s, batch);
  const Money amount = s.order.amount;
  if (checked.effect == CheckEffect::stop && !draft.slices.empty()) {  // it fails as a whole
    draft.slices.resize(1);
    draft.slices.front().amount = amount.minor;
  }
  Submission opened{.kind = Submission::Kind::accepted};
  const auto open_part = [&](Settlement& part, std::string key) {
    begin(part, checked, item.admission.release_at, batch);
    SettlementPtr& place = opened.settlement->id ? opened.other_slices.emplace_back() : opened.settlement;
    place = record(std::move(part), std::move(key), item.order.request_digest, batch);
  };
  if (draft.slices.empty()) open_part(s, item.order.idempotency_key);
  for (auto& [part, key] : parts_of(facts_, draft, item.order.idempotency_key))
    open_part(part, std::move(key));
  const SettlementPtr& row = opened.settlement;
  if (!draft.route.empty())
    core_.event(batch, row->created_at, routed_event, row->id.uuid, std::move(draft.route));
  count(caller, row, amount, checked, batch);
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
