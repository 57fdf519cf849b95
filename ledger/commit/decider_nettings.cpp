// An obligation between two banks is settled once, by an order or by a netting.
#include "domain/bank.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "ledger/commit/decider.hpp"
#include "ledger/commit/run_decider.hpp"
#include "text/catalogue/house/nettings.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/tries.hpp"
#include "text/catalogue/windows.hpp"

#include <set>

namespace settled {
namespace {
ObligationKey key_of_owed(const Obligation& owed) {
  return {short_bic(owed.from), without_outer_blanks(owed.id)};
}

Text netted_in_words(LedgerStore& store, const Obligation& owed, JournalId netting) {
  if (store.is_open_run(netting))
    return say_netting("taken_by_run", owed.id, owed.from, owed.to, netting.text());
  return say_window("netted_before", owed.id, owed.from, owed.to, netting.text());
}

bool pays_the_same(const SettlementOrder& order, const Obligation& owed) {
  return obligation_of(order) == key_of_owed(owed) && one_bank(order.payee.bank, owed.to);
}
}  // namespace

std::optional<RunFound> Decider::open_run(const OpenNettingRun& request) {
  return RunDecider(*this, *this).open(request);
}
std::optional<RunFound> Decider::follow_run(const FollowNettingRun& request) {
  return RunDecider(*this, *this).follow(request);
}
std::optional<RecordsFound> Decider::propose_for_run(const ProposeNettingChoice& request) {
  return RunDecider(*this, *this).propose(request);
}

Refusal Decider::netted_before(const BookNetting& request) {
  if (request.by_window) return {};
  const auto refuse = [&](std::size_t i, JournalId journal) {
    const auto& o = request.obligations[i];
    return Refusal{Errc::already_resolved,
                   std::string(input::obligations) + '/' + std::to_string(i) + input::obligation_id,
                   netted_in_words(store_, o, journal), say_window("not_netted_before")};
  };
  for (const NettingRow& row : batch_.rows.nettings) {
    std::set<std::array<std::string, 3>> owed;
    for (const auto& o : row.owed) owed.insert(in_one_spelling(o));
    for (std::size_t i = 0; i < request.obligations.size(); ++i)
      if (owed.contains(in_one_spelling(request.obligations[i]))) return refuse(i, row.id);
  }
  if (const auto found = store_.find_netted(request.obligations); !found.empty())
    return refuse(found.front().place, found.front().journal);
  return ordered_before(request);
}

Refusal Decider::ordered_before(const BookNetting& request) {
  std::vector<ObligationKey> keys;
  std::ranges::transform(request.obligations, std::back_inserter(keys), key_of_owed);
  std::unordered_map<ObligationKey, SettlementPtr, ObligationKeyHash> paying, unpaid;
  for (const KnownPayment& found : store_.find_payments(keys))
    (found.pays ? paying : unpaid).emplace(obligation_of(found.settlement->order), found.settlement);
  each_pending([&](const RequestBatch& pending) {
    for (const auto& [key, place] : pending.paid) paying.emplace(key, pending.rows.opened[place].settlement);
  });
  for (std::size_t i = 0; i < keys.size(); ++i) {
    const Obligation& owed = request.obligations[i];
    const auto field = std::string(input::obligations) + '/' + std::to_string(i) + input::obligation_id;
    const auto at = paying.find(keys[i]);
    if (at != paying.end() && (at->second->archived || pays_the_same(at->second->order, owed)))
      return {Errc::already_resolved, field,
              say_window("ordered_before", owed.id, owed.from, at->second->id.text()),
              say_window("not_ordered_before")};
    // A netting cannot wait for the review that a new order would get.
    if (const auto tried = unpaid.find(keys[i]); tried != unpaid.end() && matters_later(tried->second))
      if (auto clearance = clearance_of_new_order(tries_of(first_try_of(tried->second)));
          !clearance.is_clear())
        return {Errc::already_resolved, field,
                clearance.refusal ? clearance.refusal->detail : sentence_of(clearance.review),
                say_try("a_new_order")};
  }
  return {};
}

void OrderDecider::find_netted_orders(const std::vector<const OpenSettlements*>& requests) {
  std::vector<const SettlementOrder*> orders;
  std::vector<Obligation> owed;
  for (const OpenSettlements* request : requests)
    for (const auto& item : request->items)
      if (const SettlementOrder& order = item.order.order; pays_obligation(order)) {
        orders.push_back(&order);
        owed.push_back(owed_by(order));
      }
  if (owed.empty()) return;
  for (const NettedBefore& found : store_.find_netted(owed))
    netted_.emplace(orders.at(found.place), found.journal);
}

std::optional<Refusal> OrderDecider::netted_before(const SettlementOrder& order) const {
  if (!pays_obligation(order)) return std::nullopt;
  const auto stored = netted_.find(&order);
  JournalId netting = stored == netted_.end() ? JournalId{} : stored->second;
  // What a run has taken may still be owed, so a repeat is no second debt.
  if (netting && order.allow_repeat && !store_.is_open_run(netting)) netting = {};
  each_pending([&](const RequestBatch& pending) {
    for (const NettingRow& row : pending.rows.nettings)
      if ((row.is_run || !order.allow_repeat) &&
          std::ranges::any_of(row.owed, [&](const Obligation& one) { return pays_the_same(order, one); }))
        netting = row.id;
  });
  if (!netting) return std::nullopt;
  return Refusal{Errc::obligation_exists, input::obligation_id,
                 netted_in_words(store_, owed_by(order), netting),
                 order.allow_repeat ? Text() : say_order("or_allow_repeat")};
}
}  // namespace settled
