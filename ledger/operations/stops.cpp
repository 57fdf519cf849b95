// Settlements that are not sent any more (domain/settlements/tries.hpp).
#include "ledger/operations/settlement_steps.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {

SettlementPtr SettlementSteps::stop(const SettlementPtr& known, Stop why, LedgerBatch& batch) {
  SettlementPtr* const open = open_.find(known->id);
  Settlement s = open ? *open : known;
  if (s.stopped >= why) return s;
  s.stopped = why;
  batch.stopped.push_back({s.id, why});
  if (!open) return s;

  note_stop(s, batch);
  const SettlementPtr row = *open = std::move(s);
  // Money in transit needs a successor, which a cancel or its turn in the queue opens.
  const bool ends_now = holds_nothing(row->status) && !out_of_transit(row->order) && !ends_blindly();
  return ends_now ? end_waiting(row, refusal_of(why), batch) : row;
}

void SettlementSteps::note_stop(const Settlement& s, LedgerBatch& batch) {
  core_.event(batch, settings_.clock(), "settlement.stopped", s.id.uuid,
              JsonObject{}.text("because", to_string(s.stopped)).done());
}

void SettlementSteps::stop_rivals(const Settlement& taken, const std::vector<Try>& rivals, LedgerBatch& batch,
                                  Stop why) {
  for (const Try& rival : rivals)
    if (open_.find(rival.settlement->id)) stop(rival.settlement, why, batch);
  if (settles_a_merchant(taken))
    stop_where(
        [&](const Settlement& s) {
          return settles_a_merchant(s) && s.debit_account == taken.debit_account &&
                 s.order.payout.id > taken.order.payout.id;
        },
        why, batch);
}

void SettlementSteps::stop_where(const std::function<bool(const Settlement&)>& wanted, Stop why,
                                 LedgerBatch& batch) {
  std::vector<SettlementPtr> found;
  for (const auto& [id, s] : open_.all())
    if (wanted(s)) found.push_back(s);
  std::ranges::sort(found, {}, &Settlement::id);
  for (const SettlementPtr& s : found) stop(s, why, batch);
}

std::vector<SettlementId> SettlementSteps::stop_quietly(const std::function<bool(const Settlement&)>& wanted,
                                                        Stop why, LedgerBatch& batch) {
  std::vector<SettlementId> found;
  for (const auto& [id, s] : open_.all())
    if (s->stopped < why && wanted(s)) found.push_back(id);
  std::ranges::sort(found);
  for (const SettlementId id : found) {
    Settlement s = open_.at(id);
    s.stopped = why;
    batch.stopped.push_back({id, why});
    *open_.find(id) = std::move(s);
  }
  return found;
}

// Those that hold nothing yet are held for review when their turn comes.
SettlementPtr SettlementSteps::hold_beneficiary(const SettlementPtr& refused, LedgerBatch& batch) {
  const PartyId& beneficiary = refused->order.payee.id;
  if (open_.refused_to(beneficiary).empty())
    stop_where(
        [&](const Settlement& s) {
          return pays_beneficiary(s.order) && !holds_nothing(s.status) && s.order.payee.id == beneficiary;
        },
        Stop::compliance, batch);
  open_.note_refused(beneficiary, refused->id);
  batch.refused_slices.push_back({refused->id, beneficiary});
  return refused;
}

}  // namespace settled
