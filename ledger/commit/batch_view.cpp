#include "ledger/commit/batch_view.hpp"

#include "domain/input.hpp"
#include "domain/payouts/payout.hpp"
#include "domain/rules/funding.hpp"
#include "text/catalogue/house/incoming.hpp"
#include "text/catalogue/orders.hpp"

#include <algorithm>

namespace settled {

bool BatchView::matters_later(const Settlement& s) {
  if (s.archived || (collects(s.order) && s.status == Status::COMPLETED)) return false;
  return s.sent_at != 0 || s.order.first_try || is_slice(s.order) || failed_for_compliance(s) ||
         ended_as_paid_before(s) || s.stopped == Stop::recalled;
}

std::vector<Try> BatchView::tries_of(SettlementId first) {
  std::map<SettlementId, SettlementPtr> rows;
  for (SettlementPtr& s : store_.tries_of(first)) rows.emplace(s->id, std::move(s));
  each_pending([&](const RequestBatch& pending) {
    for (const OpenedRow& row : pending.rows.opened)
      if (first_try_of(row.settlement) == first) rows.emplace(row.settlement->id, row.settlement);
  });
  each_pending([&](const RequestBatch& pending) {
    for (const ChangedRow& row : pending.rows.changed)
      if (final_status(row.settlement->status) && rows.contains(row.settlement->id))
        rows[row.settlement->id] = row.settlement;
  });
  std::vector<Try> all;
  for (const auto& [id, s] : rows) {
    const SettlementPtr* open = book_.open_orders().find(id);
    all.push_back(open ? Try{*open} : Try{s, store_.history_of(id)});
  }
  return all;
}

std::vector<Try> BatchView::rivals_now(const Try& ended) {
  const Settlement& s = ended.settlement;
  auto all = store_.tries_over_legs(s);
  if (has_tries(s.order)) std::ranges::move(tries_of(first_try_of(s)), std::back_inserter(all));
  if (s.order.flow == Flow::bank_payout && !s.order.allow_repeat)
    each_pending([&](const RequestBatch& pending) {
      if (const auto* row = pending.payment_for(obligation_of(s.order));
          row && !row->settlement->order.allow_repeat)
        all.push_back({row->settlement});
    });
  return rivals_of(ended, std::move(all));
}

PastPayment BatchView::past_of(const SettlementPtr& s, bool with_rivals) {
  if (!final_status(s->status)) return {{s}};
  PastPayment past{{s, store_.history_of(s->id)}};
  each_pending([&](const RequestBatch& pending) {
    for (const FactRow& row : pending.rows.facts)
      if (row.settlement == s->id && std::ranges::count(past.history.facts, row.fact) == 0)
        past.history.facts.push_back(row.fact);
  });
  if (with_rivals && ended_unpaid(s)) past.rivals = rivals_now(past);
  return past;
}

WasTold BatchView::was_told(SettlementId id) {
  return [this, id](const std::string& kind, const std::string& detail) {
    return store_.break_was_told(kind, id, detail);
  };
}

SettlementPtr BatchView::as_changed(const SettlementPtr& s) const {
  const auto at = batch_.rows.again_rows.find(s->id);
  return at == batch_.rows.again_rows.end() ? s : batch_.rows.changed[at->second].settlement;
}

bool BatchView::may_step(SettlementId id) {
  const auto moves_it = [&](const RequestBatch* earlier) { return earlier->stepped.contains(id); };
  return std::none_of(not_durable_.begin(), not_durable_.end(), moves_it) && batch_.stepped.insert(id).second;
}

bool BatchView::repaid_just_now(SettlementId collection) const {
  const auto counts = [&](const RequestBatch& batch) {
    return std::any_of(batch.rows.repaid.begin(), batch.rows.repaid.end(),
                       [&](const RepaidRow& row) { return row.collection == collection; });
  };
  return counts(batch_) || std::any_of(not_durable_.begin(), not_durable_.end(),
                                       [&](const RequestBatch* earlier) { return counts(*earlier); });
}

std::optional<SettlementPtr> BatchView::recorded(SettlementId id) {
  if (const auto* s = book_.open_orders().find(id)) return *s;
  return store_.find(id);
}

std::optional<std::vector<SettlementPtr>> BatchView::recorded(const std::vector<SettlementId>& list) {
  for (const SettlementId id : list)
    if (!may_step(id)) return std::nullopt;
  std::vector<SettlementPtr> rows;
  rows.reserve(list.size());
  for (const SettlementId id : list) rows.push_back(recorded(id).value_or(SettlementPtr()));
  return rows;
}

PastPayment BatchView::past_for(ActionKind kind, const SettlementPtr& s) {
  PastPayment past = past_of(s);
  if (kind == ActionKind::compensate && s->status == Status::COMPLETED && can_come_back(s))
    past.unnamed_credits = store_.unnamed_credits(s);
  if (kind == ActionKind::compensate && is_own_transfer(s->order))
    for (OwnTransfer& own : store_.own_transfers(s->id)) past.own = std::move(own);
  return past;
}

std::optional<Refusal> BatchView::funded_before(AccountId account, const std::string& reference) {
  if (reference.empty()) return std::nullopt;
  JournalId journal;
  for (const FundingRow& row : batch_.rows.fundings)
    if ((!account || row.account == account) && same_reference(row.reference, reference))
      journal = row.journal;
  if (!journal)
    if (const auto known = store_.find_funding(account, reference)) journal = known->journal;
  if (!journal) return arrived_before(reference);
  return Refusal{Errc::reference_exists, input::reference,
                 say_order("reference_exists", account.text(), reference, journal.text()),
                 say_order("another_reference")};
}

std::optional<Refusal> BatchView::arrived_before(const std::string& reference) {
  const auto key = incoming_key(reference);
  SettlementPtr arrived;
  const std::string_view wanted = key;
  for (const KnownSettlement& known : store_.find_keys(std::string(runtime_client), {&wanted, 1}))
    arrived = known.settlement;
  each_pending([&](const RequestBatch& pending) {
    if (const OpenedRow* row = pending.opened_under({runtime_client, key})) arrived = row->settlement;
  });
  if (!arrived->id || ended_unpaid(arrived)) return std::nullopt;
  return Refusal{Errc::already_resolved, input::reference,
                 say_incoming("arrived_as", reference, arrived->id.text()),
                 say_incoming("close_not_credited")};
}

}  // namespace settled
