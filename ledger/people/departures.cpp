#include "ledger/people/departures.hpp"

#include "domain/access/team.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"

#include <algorithm>
#include <utility>

namespace settled {

bool can_take_rights(std::string_view kind) {
  return kind == client_type.name || kind == participant_type.name;
}

RecordsFound Departures::remove_client(const ChangeRecord& removal, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  const Records& records = records_.records();
  if (!removal.caller.participant.empty())
    if (auto refusal =
            not_for_own_team(removal.caller, {.kind = removal.kind, .name = removal.name}, records))
      return {{}, {std::move(*refusal)}};
  if (auto refusal = cannot_keep_keys(records, removal.caller, removal.name, removal.keep_keys, now))
    return {{}, {std::move(*refusal)}};
  const bool was_there = records.in_force(removal.kind, removal.name, now) != nullptr;
  auto removed = records_.change(removal, now, core_, batch);
  if (!removed.refusals.empty() || !was_there || records.in_force(removal.kind, removal.name, now))
    return removed;

  // From here on it cannot fail.
  const auto reason = removal.name + " was removed";
  for (const AccessKey& key : keys_made_by(records, removal.name, now))
    if (was_seen_whole(key) && !std::ranges::contains(removal.keep_keys, key.id))
      records_.change_alone({.caller = removal.caller,
                             .kind = std::string(key_type.name),
                             .name = key.id,
                             .reason = reason + ", and has seen this key"},
                            key_type.removed_event, now, core_, batch);
  // What colleagues have requested for this client has nobody left to serve.
  std::vector<Record> for_the_client;
  for (const Record* proposal : records.proposals())
    if (proposal->kind != client_type.name && is_kind_of_teams(proposal->kind) &&
        text_of(json_value_from(proposal->value).value_or(JsonValue{}), "client") == removal.name)
      for_the_client.push_back(*proposal);
  for (const Record& proposal : for_the_client)
    records_.withdraw(proposal.kind, proposal.name, reason, now, core_, batch);
  return removed;
}

void Departures::withdraw_requests(LedgerBatch& batch) {
  const Micros now = settings_.clock();
  std::vector<std::pair<Record, Refusal>> proposals;
  for (const Record* proposal : records_.records().proposals())
    if (auto why = requester_has_left(records_.records(), *proposal))
      proposals.emplace_back(*proposal, std::move(*why));
  for (const auto& [proposal, why] : proposals)
    records_.withdraw(proposal.kind, proposal.name, why.detail.in(Lang::en), now, core_, batch);

  for (const OperatorAction& action : actions_.all())
    if (cannot_approve(action)) actions_.supersede(action, now, core_, batch);

  std::vector<SettlementId> in_review(std::from_range, open_.waiting().under_review());
  std::ranges::sort(in_review);
  for (const SettlementId id : in_review) {
    const SettlementPtr payment = open_.at(id);
    const auto why = cannot_approve(*payment, "");
    if (!why) continue;
    // A restore may have lost its approval, and then only its bank can say that it is unpaid.
    if (steps_.ends_blindly())
      steps_.stop(payment, Stop::recalled, batch);
    else
      steps_.end_waiting(payment, {Errc::cancelled, "", why->detail}, batch);
  }
}

std::optional<Refusal> Departures::cannot_approve(const DecideRecord& request) const {
  if (!request.approve || records_.cannot_decide(request)) return std::nullopt;
  return requester_has_left(records_.records(), *records_.records().proposed(request.kind, request.name));
}

std::optional<Refusal> Departures::cannot_approve(const OperatorAction& action) const {
  return requester_has_left(records_.records(), action.requested_by, right_to_request(action),
                            action.requested_at);
}

std::optional<Refusal> Departures::cannot_approve(const Settlement& payment,
                                                  const std::string& participant) const {
  const Reason* waits = find_reason(payment.reasons, ReasonKind::participant_limit);
  if (!waits || (!participant.empty() && waits->subject != participant)) return std::nullopt;
  return requester_has_left(records_.records(), payment.caller,
                            {Scope::transfers_write, Scope::settlements_write}, payment.created_at);
}

Right Departures::right_to_request(const OperatorAction& action) const {
  switch (action.kind) {
    case ActionKind::compensate:  // The closing of a break can ask for one.
      return {Scope::operations_write, Scope::reconciliation_write};
    case ActionKind::recall:
      return {Scope::compliance_write};
    case ActionKind::decide: {
      const SettlementPtr* payment = open_.find(action.settlement);
      return {payment && is_own_transfer((*payment)->order) ? Scope::treasury_write
                                                            : Scope::compliance_write};
    }
    case ActionKind::resolve:
      break;
  }
  return {Scope::operations_write};
}

}  // namespace settled
