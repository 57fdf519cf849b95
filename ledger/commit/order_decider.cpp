#include "ledger/commit/order_decider.hpp"

#include "domain/archived.hpp"
#include "domain/bank.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/order_fields.hpp"
#include "telemetry/mutant.hpp"
#include "text/card_numbers.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/history.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/tries.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/json/json_value.hpp"
#include "text/time.hpp"

#include <algorithm>

namespace settled {
namespace {
Submission ordered_before_the_archive(const Settlement& first) {
  return {.refusal = {Errc::archived, "", say_history("key_of_archived", first.id.text()),
                      say_history("new_key_for_new_payment")}};
}

/// True if the request has the first digest once the members of its metadata are in the first order.
bool differs_in_order_alone(const Settlement& first, const Digest& first_digest, const NewSettlement& asked) {
  return asked.digest_with && is_same_json(first.order.metadata, asked.order.metadata) &&
         asked.digest_with(first.order.metadata) == first_digest;
}

/// A transfer that a recovery has made again has no digest, because the data folder keeps no request. A
/// refund of the whole rest names no amount.
bool is_replayed_transfer(const Settlement& first, const SettlementOrder& asked) {
  const SettlementOrder& made = first.order;
  if (!stays_inside(made) || made.flow != asked.flow) return false;
  if (gives_back(made)) return asked.amount.minor == 0 || asked.amount.minor == made.amount.minor;
  const bool has_its_payer = asked.payer.account ? asked.payer.account == first.debit_account
                                                 : asked.payer.phone == made.payer.phone;
  return has_its_payer && asked.payee.phone == made.payee.phone && asked.amount == made.amount;
}

/// The key was used before: the same order gets the first answer again, another order is refused.
Submission replay_or_mismatch(const SettlementPtr& first, const Digest& first_digest,
                              const NewSettlement& order) {
  const Settlement& s = first;
  if (s.archived) return ordered_before_the_archive(s);
  if (first_digest == order.request_digest || differs_in_order_alone(s, first_digest, order) ||
      (first_digest == Digest{} && is_replayed_transfer(s, order.order)))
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
}  // namespace

void OrderDecider::find_known_keys(const std::vector<const OpenSettlements*>& requests) {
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
      // Two people have approved the bank account of a merchant's settlement, so it is no new payee.
      if (const auto pair = item.order.covers ? std::nullopt : book_.risk_check.perhaps_new_pair(order))
        pairs.push_back(*pair);
    }
  }
  for (const auto& [client, of_client] : keys)
    for (auto& known : store_.find_keys(client, of_client))
      known_.emplace(key_of(client, known.idempotency_key), std::move(known));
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
  if (store_.may_have_nettings()) find_netted_orders(requests);
  if (obligations.empty()) return;
  for (const KnownPayment& found : store_.find_payments(obligations))
    payments_.emplace(obligation_of(found.settlement->order), found);
}

bool OrderDecider::may_open_own(const OpenSettlements& request) const {
  if (std::ranges::none_of(request.items, [](const auto& item) { return is_own_transfer(item.order.order); }))
    return true;
  bool has_news = false;
  each_pending(
      [&](const RequestBatch& pending) { has_news = has_news || !pending.rows.own_transfers.empty(); });
  return !has_news;
}

std::optional<Submissions> OrderDecider::open_settlements(const OpenSettlements& request) {
  if (needs_new_comparison(request))
    return Submissions{
        {request.items.size(), {.refusal = {Errc::changed_meanwhile, "", say_try("compare_payroll_again")}}}};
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
  if (!may_open_tries(request) || !may_open_own(request)) return std::nullopt;
  const auto is_payout = [](const auto& item) { return from_treasury(item.order.order); };
  if (book_.recovery.known.was_restored &&
      (book_.settings().recovering() || std::ranges::any_of(request.items, is_payout)))
    store_.bring_up_to_date(book_.recovery.known);

  Submissions answer;
  answer.results.reserve(request.items.size());
  for (const auto& item : request.items) {
    const auto named = item.order.order.parent;
    answer.results.push_back(
        open(request.caller, item, named ? as_changed(transfers.at(named)) : SettlementPtr()));
  }
  return answer;
}

std::optional<SettlementPtr> OrderDecider::transfer(const std::string& client, SettlementId id) {
  if (auto found = recorded(id)) return found;
  // Perhaps it is the client's own transfer_id.
  const auto key = to_string(id.uuid);
  const std::string_view ids[] = {key};
  for (const SettlementPtr& s : store_.find_transfers(ids))
    if (s->caller == client) return s;
  return std::nullopt;
}

Submission OrderDecider::open(const Caller& caller, const OpenSettlements::Item& item,
                              const SettlementPtr& original) {
  if (is_replay(item.order.order)) return replay(caller, item, original);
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
  // The account was funded by hand with this very money.
  if (const SettlementOrder& order = item.order.order; is_own_transfer(order))
    if (auto refusal = funded_before(order.payee.account, order.obligation_id))
      return {.refusal = std::move(*refusal)};
  // The same for any account. The feed's reader then compares the amounts.
  if (const auto& arrival = item.order.arrival; arrival && arrival->is_final && arrival->objection.empty())
    if (auto refusal = funded_before(AccountId{}, item.order.order.obligation_id))
      return {.refusal = std::move(*refusal)};
  const auto place = batch_.rows.opened.size();
  auto result =
      mutant("no_unique_idempotency") ? record(caller, item, original) : open_try(caller, item, original);
  if (result.kind == Submission::Kind::accepted) batch_.opened.emplace(key, place);
  return result;
}

Submission OrderDecider::record(const Caller& caller, const OpenSettlements::Item& item,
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
  if (is_retried_disbursement(s.order) || is_replay(s.order)) book_.retries.add(result.settlement);
  if (s.status == Status::FAILED) return result;
  if (s.order.job)
    remember_row(item.order, s);
  else
    remember_single(item.order.order, s);
  return result;
}

const SettlementPtr* OrderDecider::transfer_with_id_of(const SettlementOrder& order) const {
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

const KnownSettlement* OrderDecider::known_under(const ClientKey& key) const {
  if (known_.empty()) return nullptr;
  const auto at = known_.find(key_of(key.client, key.key));
  return at == known_.end() ? nullptr : &at->second;
}

const OpenedRow* OrderDecider::opened_under(const ClientKey& key) const {
  if (const auto* row = batch_.opened_under(key)) return row;
  for (const RequestBatch* earlier : not_durable_)
    if (const auto* row = earlier->opened_under(key)) return row;
  return nullptr;
}

std::optional<OrdersTried> OrderDecider::try_orders(const TryOrders& asked) {
  auto request = asked;
  std::vector<RiskPair> pairs;
  std::vector<std::optional<Refusal>> unpayable;
  for (SettlementOrder& order : request.orders) {
    unpayable.push_back(is_slice(order) ? book_.slicer.try_row(order) : std::nullopt);
    if (const auto pair = book_.risk_check.perhaps_new_pair(order)) pairs.push_back(*pair);
  }
  if (request.of_order_file) {
    std::vector<NewOrder> rows;
    rows.reserve(request.orders.size());
    for (const SettlementOrder& order : request.orders) rows.push_back(new_order(order, true));
    for (std::size_t i = 0; const KnownPayment& found : store_.find_equal(rows)) {
      if (auto refused = found.pays ? refuse_repeat(*rows[i].order, found.settlement) : std::nullopt)
        unpayable[i] = std::move(refused->refusal);
      ++i;
    }
  }
  auto tried = check_payroll(book_.checks, request, pairs.empty() ? pairs : store_.find_new_pairs(pairs));
  for (std::size_t i = 0; i < unpayable.size(); ++i)
    if (auto& why = unpayable[i]) tried.verdicts[i].refusal = std::move(*why);
  return tried;
}

}  // namespace settled
