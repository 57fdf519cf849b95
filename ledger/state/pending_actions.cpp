#include "ledger/state/pending_actions.hpp"

#include "text/json/json_text.hpp"

#include <algorithm>
#include <string>
#include <unordered_set>
#include <utility>

namespace settled {
namespace {
std::string payload_of(const OperatorAction& a, std::string_view why_rejected = {}) {
  JsonObject json;
  json.text("action", a.id.text())
      .text("kind", to_string(a.kind))
      .text("verdict", a.verdict)
      .text("reason", a.reason)
      .text("requested_by", a.requested_by);
  if (!a.settlements.empty()) json.number("settlements", static_cast<std::int64_t>(a.settlements.size()));
  if (a.state == ActionState::rejected)
    json.text("rejected_by", a.approved_by).text("why", why_rejected);
  else if (!a.approved_by.empty())
    json.text("approved_by", a.approved_by);
  return json.done();
}
}  // namespace

std::vector<OperatorAction> PendingActions::all() const {
  std::map<ActionId, OperatorAction> by_age = lists_;
  for (const auto& [settlement, action] : by_settlement_) by_age.emplace(action.id, action);
  std::vector<OperatorAction> all;
  all.reserve(by_age.size());
  for (auto& [id, action] : by_age) all.push_back(std::move(action));
  return all;
}

const OperatorAction* PendingActions::of(SettlementId settlement) const {
  const auto at = by_settlement_.find(settlement);
  return at == by_settlement_.end() ? nullptr : &at->second;
}

const OperatorAction* PendingActions::find(const ApproveAction& request) const {
  if (request.settlement) return of(request.settlement);
  if (const auto list = lists_.find(request.action); list != lists_.end()) return &list->second;
  for (const auto& [settlement, action] : by_settlement_)
    if (action.id == request.action) return &action;
  return nullptr;
}

void PendingActions::add(const OperatorAction& action, LedgerCore& core, LedgerBatch& batch) {
  // The newest request about a payment counts, alone or in a list: an older one may say the opposite.
  std::unordered_set<SettlementId> about(action.settlements.begin(), action.settlements.end());
  about.insert(action.settlement);
  std::vector<OperatorAction> older;
  for (const SettlementId id : action.settlements)
    if (const OperatorAction* single = of(id)) older.push_back(*single);
  for (const auto& [id, list] : lists_)
    if (std::any_of(list.settlements.begin(), list.settlements.end(),
                    [&](SettlementId one) { return about.contains(one); }))
      older.push_back(list);
  for (OperatorAction& one : older) supersede(std::move(one), action.requested_at, core, batch);
  core.event(batch, action.requested_at, "action.requested", action.settlement.uuid, payload_of(action));
  batch.new_actions.push_back(action);
  keep(action);
}

void PendingActions::add_approved(const OperatorAction& action, LedgerCore& core, LedgerBatch& batch) {
  core.event(batch, action.approved_at, "action.approved", action.settlement.uuid, payload_of(action));
  batch.new_actions.push_back(action);
}

void PendingActions::supersede(OperatorAction action, Micros at, LedgerCore& core, LedgerBatch& batch) {
  action.state = ActionState::superseded;
  end(std::move(action), at, core, batch);
}

void PendingActions::end(OperatorAction action, Micros at, LedgerCore& core, LedgerBatch& batch,
                         std::string_view why_rejected) {
  core.event(batch, at, "action." + std::string(to_string(action.state)), action.settlement.uuid,
             payload_of(action, why_rejected));
  if (action.settlements.empty()) by_settlement_.erase(action.settlement);
  lists_.erase(action.id);
  batch.ended_actions.push_back(std::move(action));
}
}  // namespace settled
