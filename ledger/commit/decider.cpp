#include "ledger/commit/decider.hpp"

#include "domain/access/access_key.hpp"
#include "domain/archived.hpp"
#include "domain/bank.hpp"
#include "domain/records/decisions.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/order_fields.hpp"
#include "telemetry/mutant.hpp"
#include "text/card_numbers.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/history.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/tries.hpp"
#include "text/catalogue/windows.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/json/json_value.hpp"
#include "text/time.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <span>
#include <utility>

namespace settled {
namespace {
std::string text_of(std::string_view client, std::string_view key) {
  return std::string(client).append("\n").append(key);
}

Submission ordered_before_the_archive(const Settlement& first) {
  return {.refusal = {Errc::archived, "", say_history("key_of_archived", first.id.text()),
                      say_history("new_key_for_new_payment")}};
}

/// True if the request has the first digest once the members of its metadata are in the first order.
bool differs_in_order_alone(const Settlement& first, const Digest& first_digest, const NewSettlement& asked) {
  return asked.digest_with && is_same_json(first.order.metadata, asked.order.metadata) &&
         asked.digest_with(first.order.metadata) == first_digest;
}

/// The key was used before: the same order gets the first answer again, another order is refused.
Submission replay_or_mismatch(const SettlementPtr& first, const Digest& first_digest,
                              const NewSettlement& order) {
  const Settlement& s = first;
  if (s.archived) return ordered_before_the_archive(s);
  if (first_digest == order.request_digest || differs_in_order_alone(s, first_digest, order))
    return {.kind = Submission::Kind::replayed, .settlement = first, .refusal = {}};
  const auto date = rfc3339(s.created_at).substr(0, 10), time = clock_time(s.created_at);
  const bool payout = is_slice(s.order);
  const auto amount =
      format_for_people(payout ? s.order.payout.amount : s.order.amount.minor, s.order.amount.currency);
  auto why =
      payout || (at_operators(order.order) && at_operators(s.order))
          ? say_payment("key_of_payment", date, time, amount, payout ? s.order.payout.id.text() : s.id.text())
          : say_order("key_of_order", date, time, s.id.text(), amount, bank_field(s.order, s.order.payer),
                      bank_field(s.order, s.order.payee), order_difference(s.order, order.order));
  return {.kind = Submission::Kind::refused,
          .settlement = first,
          .refusal = {Errc::idempotency_mismatch, "", std::move(why), say_order("same_order")}};
}

/// Calls `decide`, and adds to its answer each settlement that it has opened and that has not ended.
auto with_successors(const LedgerBatch& batch, auto decide) {
  const auto before = batch.opened.size();
  auto answer = decide();
  for (const OpenedRow& row : std::span(batch.opened).subspan(before))
    if (!final_status(row.settlement->status)) answer.successors.push_back(row.settlement);
  return answer;
}

/// Their texts may differ.
bool same_payment(const SettlementOrder& a, const SettlementOrder& b) {
  return obligation_of(a) == obligation_of(b) && one_bank(a.payee.bank, b.payee.bank) &&
         a.amount == b.amount && a.flow == b.flow;
}

bool has_transfer_id(const SettlementOrder& order) {
  return is_transfer(order) && !order.obligation_id.empty();
}

/// The wallet has used the transfer_id before: the same transfer gets the first answer again.
Submission same_transfer_or_not(const SettlementPtr& first, const SettlementOrder& order) {
  if (first->archived) return ordered_before_the_archive(first);
  const SettlementOrder& was = first->order;
  if (was.payer.phone == order.payer.phone && was.payee.phone == order.payee.phone &&
      was.amount.minor == order.amount.minor && without_card_numbers(was.purpose) == order.purpose)
    return {.kind = Submission::Kind::replayed, .settlement = first, .refusal = {}};
  return {.kind = Submission::Kind::refused,
          .settlement = first,
          .refusal = {Errc::idempotency_mismatch, input::transfer_id,
                      say_control("transfer_id_taken", was.obligation_id, first->id.text(),
                                  format_for_people(was.amount.minor, was.amount.currency)),
                      say_control("same_transfer")}};
}

/// What a key stands for: in this batch, otherwise in the database.
template <class Known, class Find>
const Known* find_key(const std::string& key, std::unordered_map<std::string, Known>& here, Find find) {
  if (const auto at = here.find(key); at != here.end()) return &at->second;
  auto stored = find();
  return stored ? &here.emplace(key, *std::move(stored)).first->second : nullptr;
}
}  // namespace

QueuedRequests Decider::decide_all() {
  std::vector<const OpenSettlements*> with_orders;
  std::size_t orders = 0;
  for (const auto& request : batch_.requests)
    if (request->orders) {
      with_orders.push_back(request->orders);
      orders += request->orders->items.size();
    }
  batch_.rows.reserve(orders);
  batch_.opened.reserve(orders);
  find_known_keys(with_orders);
  std::vector<std::unique_ptr<QueuedRequest>*> waiting;
  for (auto& request : batch_.requests)
    if (!request->decide(*this)) waiting.push_back(&request);
  QueuedRequests for_next_batch;
  if (waiting.empty()) return for_next_batch;
  for (auto* request : waiting) for_next_batch.push_back(std::move(*request));
  std::erase(batch_.requests, nullptr);
  return for_next_batch;
}

void Decider::find_known_keys(const std::vector<const OpenSettlements*>& requests) {
  std::unordered_map<std::string, std::vector<std::string_view>> keys;
  std::vector<ObligationKey> obligations;
  std::vector<RiskPair> pairs;
  std::vector<std::string_view> transfer_ids;
  std::vector<NewOrder> comparable;
  for (const OpenSettlements* request : requests) {
    auto& of_client = keys[request->caller.client];
    for (const auto& item : request->items) {
      of_client.push_back(item.order.idempotency_key);
      if (!item.order.former_key.empty()) of_client.push_back(item.order.former_key);
      const SettlementOrder& order = item.order.order;
      if (pays_obligation(order) && !order.allow_repeat) obligations.push_back(obligation_of(order));
      if (has_transfer_id(order)) transfer_ids.push_back(order.obligation_id);
      if (const auto fresh = new_order(order, item.order.of_order_file);
          may_have_equal(fresh) && !order.parent)
        comparable.push_back(fresh);
      if (const auto pair = book_.risk_check.perhaps_new_pair(order)) pairs.push_back(*pair);
    }
  }
  for (const auto& [client, of_client] : keys)
    for (auto& known : store_.find_keys(client, of_client))
      known_.emplace(text_of(client, known.idempotency_key), std::move(known));
  if (!pairs.empty()) book_.risk_check.set_new_pairs(store_.find_new_pairs(pairs));
  if (!transfer_ids.empty()) {
    for (const SettlementPtr& s : store_.find_transfers(transfer_ids))
      transfers_.emplace(s->order.obligation_id, s);
    for (const RequestBatch* earlier : not_durable_)
      for (const OpenedRow& row : earlier->rows.opened)
        if (has_transfer_id(row.settlement->order))
          transfers_.emplace(row.settlement->order.obligation_id, row.settlement);
  }
  if (!comparable.empty())
    for (std::size_t i = 0; KnownPayment & found : store_.find_equal(comparable))
      if (const auto* order = comparable[i++].order; found.settlement->id)
        equal_.emplace(order, std::move(found));
  if (obligations.empty()) return;
  if (store_.may_have_nettings()) find_netted_orders(requests);
  for (const KnownPayment& found : store_.find_payments(obligations))
    payments_.emplace(obligation_of(found.settlement->order), found);
}

std::optional<Submissions> Decider::open_settlements(const OpenSettlements& request) {
  // A refund changes the row of its transfer. All transfers are looked up before the first order is decided,
  // because a request waits for the next batch as a whole.
  std::unordered_map<SettlementId, SettlementPtr> transfers;  // by the id that the refund names
  for (const auto& item : request.items) {
    const auto named = item.order.order.parent;
    if (!named || transfers.contains(named)) continue;
    auto found = transfer(request.caller.client, named).value_or(SettlementPtr());
    const bool ours = std::any_of(transfers.begin(), transfers.end(),
                                  [&](const auto& one) { return one.second->id == found->id; });
    if (found->id && ((!ours && !may_step(found->id)) || repaid_just_now(found->id))) return std::nullopt;
    transfers.emplace(named, std::move(found));
  }
  if (!may_open_tries(request)) return std::nullopt;
  if (book_.restore.known.was_restored &&
      std::ranges::any_of(request.items, [](const auto& item) { return is_slice(item.order.order); }))
    store_.bring_up_to_date(book_.restore.known);

  Submissions answer;
  answer.results.reserve(request.items.size());
  for (const auto& item : request.items) {
    const auto named = item.order.order.parent;
    answer.results.push_back(
        open(request.caller, item, named ? as_changed(transfers.at(named)) : SettlementPtr()));
  }
  return answer;
}

SettlementPtr Decider::as_changed(const SettlementPtr& s) const {
  const auto at = batch_.rows.again_rows.find(s->id);
  return at == batch_.rows.again_rows.end() ? s : batch_.rows.changed[at->second].settlement;
}

std::optional<SettlementPtr> Decider::transfer(const std::string& client, SettlementId id) {
  if (auto found = recorded(id)) return found;
  // Perhaps it is the client's own transfer_id.
  const auto key = to_string(id.uuid);
  const std::string_view ids[] = {key};
  for (const SettlementPtr& s : store_.find_transfers(ids))
    if (s->caller == client) return s;
  return std::nullopt;
}

Submission Decider::open(const Caller& caller, const OpenSettlements::Item& item,
                         const SettlementPtr& original) {
  if (is_slice(item.order.order) && item.order.order.parent) return replay(caller, item, original);
  const ClientKey key{caller.client, item.order.idempotency_key};
  if (!mutant("no_unique_idempotency")) {
    const auto& former_key = item.order.former_key;
    if (const auto* former = former_key.empty() ? nullptr : known_under({caller.client, former_key}))
      return same_payment(former->settlement->order, item.order.order)
                 ? Submission{.kind = Submission::Kind::replayed,
                              .settlement = former->settlement,
                              .refusal = {}}
                 : replay_or_mismatch(former->settlement, former->request_digest, item.order);
    if (const auto* known = known_under(key))
      return replay_or_mismatch(known->settlement, known->request_digest, item.order);
    if (const auto* earlier = opened_under(key))
      return replay_or_mismatch(earlier->settlement, earlier->request_digest, item.order);
    if (const auto* first = transfer_with_id_of(item.order.order))
      return same_transfer_or_not(*first, item.order.order);
  }
  if (item.order.order.parent && !original->id)
    return {.refusal = store_.is_archived(item.order.order.parent)
                           ? in_the_archive()
                           : Refusal{Errc::not_found, input::subject, say_account("no_transfer")}};
  const auto place = batch_.rows.opened.size();
  auto result =
      mutant("no_unique_idempotency") ? record(caller, item, original) : open_try(caller, item, original);
  if (result.kind == Submission::Kind::accepted) batch_.opened.emplace(key, place);
  return result;
}

Submission Decider::record(const Caller& caller, const OpenSettlements::Item& item,
                           const SettlementPtr& original) {
  auto result = book_.orders.open(caller, item, batch_.rows, original);
  if (result.kind != Submission::Kind::accepted) return result;
  const auto place = batch_.rows.opened.size() - 1 - result.other_slices.size();
  const Settlement& s = result.settlement;
  if (has_transfer_id(s.order)) transfers_.emplace(s.order.obligation_id, result.settlement);
  if (pays_obligation(s.order) && s.status != Status::FAILED)
    batch_.paid.emplace(obligation_of(s.order), place);
  if (may_have_equal(new_order(s.order, item.order.of_order_file)) && s.status != Status::FAILED)
    batch_.may_be_equal.emplace(s.order.obligation_id, place);
  return result;
}

const SettlementPtr* Decider::transfer_with_id_of(const SettlementOrder& order) const {
  if (!has_transfer_id(order)) return nullptr;
  for (auto [at, end] = transfers_.equal_range(order.obligation_id); at != end; ++at) {
    const SettlementOrder& was = at->second->order;
    // A participant that names another's wallet learns nothing of its transfers.
    if (was.payer.phone == order.payer.phone && was.amount.currency == order.amount.currency &&
        (order.owner.empty() || order.owner == was.owner))
      return &at->second;
  }
  return nullptr;
}

const KnownSettlement* Decider::known_under(const ClientKey& key) const {
  if (known_.empty()) return nullptr;
  const auto at = known_.find(text_of(key.client, key.key));
  return at == known_.end() ? nullptr : &at->second;
}

const OpenedRow* Decider::opened_under(const ClientKey& key) const {
  if (const auto* row = batch_.opened_under(key)) return row;
  for (const RequestBatch* earlier : not_durable_)
    if (const auto* row = earlier->opened_under(key)) return row;
  return nullptr;
}

bool Decider::may_step(SettlementId id) {
  const auto moves_it = [&](const RequestBatch* earlier) { return earlier->stepped.contains(id); };
  return std::none_of(not_durable_.begin(), not_durable_.end(), moves_it) && batch_.stepped.insert(id).second;
}

bool Decider::repaid_just_now(SettlementId collection) const {
  const auto counts = [&](const RequestBatch& batch) {
    return std::any_of(batch.rows.repaid.begin(), batch.rows.repaid.end(),
                       [&](const RepaidRow& row) { return row.collection == collection; });
  };
  return counts(batch_) || std::any_of(not_durable_.begin(), not_durable_.end(),
                                       [&](const RequestBatch* earlier) { return counts(*earlier); });
}

std::optional<SettlementPtr> Decider::recorded(SettlementId id) {
  if (const auto* s = book_.open_orders().find(id)) return *s;
  return store_.find(id);
}

std::optional<SettlementFound> Decider::advance(const AdvanceSettlement& request) {
  if (!may_step(request.id)) return std::nullopt;
  if (auto moved = book_.steps.advance(request, batch_.rows)) {
    if (!request.warning.empty())
      book_.break_operations.warn_of_failure({new_id_()}, moved->settlement, request.warning, batch_.rows);
    return moved;
  }
  auto ended = store_.find(request.id);
  if (!ended) return SettlementFound{};
  const Outcome said = request.attempt.answer.outcome;
  const bool may_be_news =
      (said == Outcome::completed || said == Outcome::rejected) && (*ended)->status != Status::COMPLETED;
  auto past = may_be_news ? past_of(*ended) : PastPayment{{*ended}};
  auto goes_back = book_.break_operations.compare_late_answer({new_id_()}, past, request.attempt,
                                                              was_told(request.id), batch_.rows);
  if (request.ends_watch && !goes_back->id)
    book_.break_operations.end_watch(*ended, request.attempt, batch_.rows);
  return SettlementFound{.found = true, .settlement = std::move(*ended), .next = std::move(goes_back)};
}

std::optional<ActionAnswered> Decider::cancel(const CancelSettlement& request) {
  if (!may_step(request.id)) return std::nullopt;
  if (request.dismisses) return dismiss(request);
  return with_successors(batch_.rows, [&] { return book_.queue.cancel(request, batch_.rows); });
}

std::optional<KeyRevoked> Decider::revoke_stolen_key(const RevokeStolenKey& request) {
  // A settlement that this batch has opened or moved cannot end in it, too.
  if (!batch_.rows.opened.empty() || !batch_.rows.changed.empty()) return std::nullopt;
  const auto further = recorded(request.further_orders);
  if (!further) return std::nullopt;
  return book_.rule_operations.revoke_stolen_key(request, *further, batch_.rows);
}

std::optional<Released> Decider::release_waiting(const ReleaseWaiting& request) {
  if (request.plan) return book_.queue.plan_waiting(request, batch_.rows);
  if (book_.restore.known.was_restored) store_.bring_up_to_date(book_.restore.known);
  return with_successors(batch_.rows, [&] { return book_.queue.release_waiting(request, batch_.rows); });
}

std::optional<OrdersTried> Decider::try_orders(const TryOrders& asked) {
  auto request = asked;
  std::vector<RiskPair> pairs;
  std::vector<std::optional<Refusal>> unpayable;
  for (SettlementOrder& order : request.orders) {
    unpayable.push_back(is_slice(order) ? book_.slicer.try_row(order) : std::nullopt);
    if (const auto pair = book_.risk_check.perhaps_new_pair(order)) pairs.push_back(*pair);
  }
  if (request.of_order_file) {
    std::vector<NewOrder> rows;
    for (const SettlementOrder& order : request.orders) rows.push_back(new_order(order, true));
    for (std::size_t i = 0; const KnownPayment& found : store_.find_equal(rows)) {
      if (auto refused = found.pays ? refuse_repeat(*rows[i].order, found.settlement) : std::nullopt)
        unpayable[i] = std::move(refused->refusal);
      ++i;
    }
  }
  auto tried = book_.risk_check.try_orders(request, pairs.empty() ? pairs : store_.find_new_pairs(pairs));
  for (std::size_t i = 0; i < unpayable.size(); ++i)
    if (unpayable[i]) tried.verdicts[i].refusal = std::move(*unpayable[i]);
  return tried;
}

std::optional<std::vector<SettlementPtr>> Decider::recorded(const std::vector<SettlementId>& list) {
  for (const SettlementId id : list)
    if (!may_step(id)) return std::nullopt;
  std::vector<SettlementPtr> rows;
  rows.reserve(list.size());
  for (const SettlementId id : list) rows.push_back(recorded(id).value_or(SettlementPtr()));
  return rows;
}

PastPayment Decider::past_for(ActionKind kind, const SettlementPtr& s) {
  PastPayment past = past_of(s);
  if (kind == ActionKind::compensate && s->status == Status::COMPLETED && can_come_back(s))
    past.unnamed_credits = store_.unnamed_credits(s);
  return past;
}

std::optional<ActionAnswered> Decider::propose(const ProposeAction& request) {
  if (auto refusal = revoked_meanwhile(book_.records().records(), request.caller))
    return ActionAnswered{.refusal = std::move(*refusal)};
  // People may have charged a payment by hand while a restored backup had lost it.
  if (request.kind == ActionKind::resolve && request.verdict == "executed" &&
      book_.restore.known.was_restored)
    for (const SettlementId id :
         request.settlements.empty() ? std::vector{request.settlement} : request.settlements)
      if (book_.open_orders().find(id) && set_aside(store_.history_of(id).facts, false) != 0)
        return ActionAnswered{.refusal = {Errc::already_resolved, input::subject,
                                          say_try("debit_is_booked", id.text()), say_try("end_it_unpaid")}};
  if (!request.settlements.empty()) {
    const auto rows = recorded(request.settlements);
    if (!rows) return std::nullopt;
    for (std::size_t i = 0; i < rows->size(); ++i)
      if (!(*rows)[i]->id)
        return ActionAnswered{.refusal = {Errc::not_found,
                                          std::string(input::settlements) + '/' + std::to_string(i),
                                          say_decision("no_settlement", request.settlements[i].text())}};
    return book_.people.propose_list({new_id_()}, request, *rows, batch_.rows);
  }
  if (!may_step(request.settlement)) return std::nullopt;
  const auto s = recorded(request.settlement);
  if (!s)
    return ActionAnswered{.refusal = {Errc::not_found, input::subject,
                                      say_decision("no_settlement", request.settlement.text())}};
  return book_.people.propose({new_id_()}, request, past_for(request.kind, *s), batch_.rows);
}

std::optional<ActionAnswered> Decider::approve(const ApproveAction& request) {
  if (auto refusal = revoked_meanwhile(book_.records().records(), request.caller))
    return ActionAnswered{.refusal = std::move(*refusal)};
  if (!request.caller.participant.empty()) {
    if (!may_step(request.settlement)) return std::nullopt;
    return book_.people.decide_own({new_id_()}, request, batch_.rows);
  }
  const auto* action = book_.people.pending_action(request);
  if (!action) {
    const auto name = request.action ? request.action.text() : request.settlement.text();
    return ActionAnswered{.refusal = {Errc::already_resolved, input::subject,
                                      say_decision("nothing_to_approve", name),
                                      say_decision("a_pending_action")}};
  }
  if (!action->settlements.empty()) {
    const auto rows = recorded(action->settlements);
    if (!rows) return std::nullopt;
    return with_successors(batch_.rows,
                           [&] { return book_.people.approve_list(request, *rows, batch_.rows); });
  }
  if (!may_step(action->settlement)) return std::nullopt;
  const auto s = recorded(action->settlement);
  if (!s) return ActionAnswered{.refusal = {Errc::archived, "", say_history("in_archive")}};
  if (const Settlement& one = *s; one.order.flow == Flow::repayment && one.status == Status::ROLLED_BACK) {
    if (repaid_just_now(one.order.parent)) return std::nullopt;
    if (auto refusal = cannot_repay_late(book_.facts, one, recorded(one.order.parent).value()))
      return ActionAnswered{.refusal = std::move(*refusal)};
  }
  if (repaid_just_now((*s)->id)) return std::nullopt;
  return with_successors(batch_.rows, [&] {
    return book_.people.approve({new_id_()}, request, past_for(action->kind, *s), batch_.rows);
  });
}

std::optional<BreakFacts> Decider::facts_of(BreakId id) {
  // The database does not show yet what this batch has booked.
  if (!batch_.rows.fundings.empty() || !batch_.rows.breaks.empty()) return std::nullopt;
  BreakFacts known{.funded_before = std::bind_front(&Decider::funded_before, this)};
  auto open = book_.breaks().find(id);
  if (const auto item = open ? std::nullopt : store_.suspense_item(id)) {
    open = known.closed = item->closed;
    known.in_suspense = item->amount;
    known.credited = item->credited;
  }
  if (!open) return known;
  const auto& line = open->subject.difference;
  known.may_be_booked = !known.closed && line.posting > 0 && !line.payment && line.item.starts_with("line") &&
                        store_.returned_since_comparison(line.account, line.posting);
  if (!known.closed && open->subject.kind == BreakSubject::Kind::statement && book_.settings().by_effect())
    known.undecided = store_.undecided_about(line.account, id);
  if (book_.settings().by_effect())
    known.doubled_for = [this, id](AccountId owner) { return store_.doubled_credit(id, owner); };
  const SettlementId payment = open->subject.settlement(), leg = book_.transit().leg_of(payment);
  if (!payment || (!needs_facts(*open) && (known.closed || !Breaks::about_money(open->kind)))) return known;

  // A settlement that this batch has opened cannot end in it, too.
  const auto is_leg = [&](const OpenedRow& row) { return row.settlement->id == leg; };
  if (std::any_of(batch_.rows.opened.begin(), batch_.rows.opened.end(), is_leg)) return std::nullopt;
  if (!may_step(payment) || (leg && !may_step(leg))) return std::nullopt;
  const auto s = recorded(payment);
  if (!s) {  // it is archived, and takes no more facts
    ensure(known.closed.has_value(), "the payment of an open break is not archived");
    known.closed->subject.difference.payment = {};
    known.closed->subject.kind = BreakSubject::Kind::statement;
    return known;
  }
  known.payment = past_of(*s, false);
  if ((*s)->returned != 0 || (*s)->compensated_by || known.closed)
    known.payment.rivals = rivals_now(known.payment);
  if (is_about_a_report(*open)) known.payment.unnamed_credits = store_.unnamed_credits(*s);
  return known;
}

std::optional<ActionAnswered> Decider::close_break(const CloseBreak& request) {
  if (auto refusal = revoked_meanwhile(book_.records().records(), request.caller))
    return ActionAnswered{.refusal = std::move(*refusal)};
  auto known = facts_of(request.id);
  if (!known) return std::nullopt;
  const SettlementPtr& s = known->payment.settlement;
  const auto open = book_.breaks().find(request.id);
  const AccountId proposed = open ? open->subject.difference.book_to : AccountId{};
  const AccountId to =
      request.book_to.empty() ? proposed : AccountId::from(request.book_to).value_or(AccountId{});
  if (!open || !s->id || !ends_by_compensation(open->kind, open->subject.difference.posting, to, s))
    return book_.break_operations.close_break(request, batch_.rows, std::move(*known));
  if (!request.caller.person) return ActionAnswered{.refusal = not_a_person(request.caller)};
  if (known->undecided) return ActionAnswered{.refusal = *known->undecided};
  // The second person sees the action, and not the break.
  const auto reason = request.reason + " (it closes the break " + request.id.text() + ", " + open->kind + ')';
  return book_.people.propose({new_id_()}, {request.caller, ActionKind::compensate, s->id, "", reason, ""},
                              known->payment, batch_.rows);
}

std::optional<ActionAnswered> Decider::prove(const ProveByStatement& request) {
  std::vector<SettlementId> ids;
  for (const PaidAtBank& paid : request.payments) ids.push_back(paid.settlement);
  const auto rows = recorded(ids);
  if (!rows) return std::nullopt;
  return with_successors(batch_.rows, [&] {
    ActionAnswered answer;
    for (std::size_t i = 0; i < rows->size(); ++i) {
      const SettlementPtr& s = (*rows)[i];
      if (auto ended = book_.statements.prove(request.account, request.payments[i], past_of(s), batch_.rows);
          ended->id)
        answer.parts.push_back({std::move(ended), {}});
    }
    return answer;
  });
}

std::optional<Count> Decider::fund_by_statement(const FundByStatement& request) {
  if (!batch_.rows.returned.empty()) return std::nullopt;
  Count funded;
  for (const IncomingMoney& credit : request.credits)
    if (!funded_before(credit.beneficiary, credit.reference) &&
        !store_.returned_since_comparison(request.account, credit.amount) &&
        book_.statements.fund(request.account, credit, batch_.rows))
      ++funded.value;
  return funded;
}

std::optional<Count> Decider::escalate_unknowns(const EscalateUnknowns& asked) {
  // An answer may have come since the list was read.
  auto request = asked;
  std::erase_if(request.without_verdict, [&](const SettlementPtr& s) {
    return !may_step(s->id) || !abandoned(recorded(s->id).value());
  });
  std::erase_if(request.debts, [&](const PayersDebt& debt) { return !recorded(debt.payment->id); });
  return Count{book_.break_operations.escalate_unknowns(
      request, [&] { return BreakId{new_id_()}; }, batch_.rows)};
}

std::optional<AccountChanged> Decider::open_account(const OpenAccount& request) {
  return book_.accounts.open_account({new_id_()}, request, batch_.rows);
}

std::optional<AccountChanged> Decider::fund(const FundAccount& request) {
  const auto key = text_of(request.caller.client, request.idempotency_key);
  const auto* known = find_key(
      key, fundings_, [&] { return store_.find_funding(request.caller.client, request.idempotency_key); });
  if (known) {
    AccountChanged answer{.journal = known->journal, .replayed = true};
    if (auto a = book_.accounts.account(request.account)) answer.account = std::move(*a);
    if (known->request_digest != request.request_digest)
      answer.refusal = {Errc::idempotency_mismatch, "", say_order("key_of_funding", answer.journal.text()),
                        say_order("same_funding")};
    return answer;
  }
  if (auto refusal = funded_before(request.account, request.reference))
    return AccountChanged{.refusal = std::move(*refusal)};
  auto answer = book_.accounts.fund(request, batch_.rows);
  if (answer.journal) fundings_.emplace(key, KnownFunding{request.request_digest, answer.journal});
  return answer;
}

std::optional<Refusal> Decider::funded_before(AccountId account, const std::string& reference) {
  if (reference.empty()) return std::nullopt;
  JournalId journal;
  for (const FundingRow& row : batch_.rows.fundings)
    if (row.account == account && same_reference(row.reference, reference)) journal = row.journal;
  if (!journal)
    if (const auto known = store_.find_funding(account, reference)) journal = known->journal;
  if (!journal) return std::nullopt;
  return Refusal{Errc::reference_exists, input::reference,
                 say_order("reference_exists", account.text(), reference, journal.text()),
                 say_order("another_reference")};
}

std::optional<RecordsFound> Decider::decide_record(const DecideRecord& request) {
  if (const auto funding = book_.accounts.funding_to_approve(request))
    if (auto refusal = funded_before(funding->account, funding->reference))
      return RecordsFound{.records = {}, .refusals = {std::move(*refusal)}};
  auto known = request.kind == break_closing_type.name
                   ? facts_of(BreakId::from(request.name).value_or(BreakId{}))
                   : BreakFacts{};
  if (!known) return std::nullopt;
  return book_.decide_record(request, batch_.rows, std::move(*known));
}

std::optional<NettingBooked> Decider::book_netting(const BookNetting& request) {
  const auto key = text_of(request.caller.client, request.idempotency_key);
  const auto* known = find_key(
      key, nettings_, [&] { return store_.find_netting(request.caller.client, request.idempotency_key); });
  if (known) {
    NettingBooked answer{
        .journal = known->journal, .replayed = true, .refusal = {}, .obligations = known->obligations};
    if (known->request_digest != request.request_digest)
      answer.refusal = {Errc::idempotency_mismatch, "", say_order("key_of_netting", answer.journal.text()),
                        say_order("same_netting")};
    return answer;
  }
  if (auto refusal = netted_before(request); refusal.code != Errc::ok)
    return NettingBooked{.refusal = std::move(refusal)};
  auto answer = book_.netting.book_netting({new_id_()}, request, batch_.rows);
  if (answer.refusal.code == Errc::ok)
    nettings_.emplace(key, KnownNetting{request.request_digest, answer.journal, answer.obligations});
  for (const Settlement& s : answer.ended) batch_.stepped.insert(s.id);
  return answer;
}

}  // namespace settled
