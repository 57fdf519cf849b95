#include "actors/intake/in_flight_table.hpp"

#include <utility>

namespace settled {

SettlementActor InFlightTable::actor_of(SettlementId id) const {
  const auto at = entries_.find(id);
  return at == entries_.end() ? SettlementActor{} : at->second.actor;
}

bool InFlightTable::has_actor(SettlementId id) const {
  const auto at = entries_.find(id);
  return at != entries_.end() && at->second.actor;
}

void InFlightTable::grow_to(std::size_t rails) {
  const auto none = load_.size() - 1;
  if (rails <= none) return;
  load_.resize(rails + 1);
  std::swap(load_[none], load_.back());
  for (auto& [id, entry] : entries_)
    if (entry.rail == none) entry.rail = rails;
}

void InFlightTable::free_places(const std::vector<std::size_t>& per_rail) {
  for (std::size_t rail = 0; rail + 1 < per_rail.size(); ++rail) load_[rail] -= per_rail[rail];
  load_.back() -= per_rail.back();
}

std::size_t InFlightTable::places_of(const std::string& participant) const {
  const auto at = places_.find(participant);
  return at == places_.end() ? 0 : static_cast<std::size_t>(at->second);
}

void InFlightTable::count_places(const std::string& participant, std::ptrdiff_t change) {
  if (!participant.empty()) places_[participant] += change;
}

void InFlightTable::add(SettlementId id, std::size_t rail, const std::string& participant) {
  const auto [at, is_new] = entries_.try_emplace(id);
  if (!is_new) return;
  at->second.rail = rail;
  at->second.participant = participant;
  count_places(participant, 1);
  ++load_[rail];
  ++counts_[static_cast<std::size_t>(at->second.phase)];
}

void InFlightTable::set_actor(SettlementId id, SettlementActor actor, Phase phase) {
  auto& entry = entries_.at(id);
  by_actor_.emplace(actor.address(), id);
  entry.actor = std::move(actor);
  move_to(entry, phase);
  if (phase == Phase::queued) queue_.push_back(id);
}

std::optional<SettlementId> InFlightTable::next_inquiry() {
  while (!queue_.empty()) {
    const SettlementId id = queue_.front();
    queue_.pop_front();
    const auto at = entries_.find(id);
    if (at == entries_.end() || at->second.phase != Phase::queued) continue;
    move_to(at->second, Phase::inquiring);
    return id;
  }
  return std::nullopt;
}

void InFlightTable::inquired(SettlementId id) {
  const auto at = entries_.find(id);
  if (at != entries_.end() && at->second.phase == Phase::inquiring) move_to(at->second, Phase::working);
}

std::optional<SettlementId> InFlightTable::actor_ended(const caf::actor_addr& address) {
  const auto known = by_actor_.find(address);
  if (known == by_actor_.end()) return std::nullopt;
  const SettlementId id = known->second;
  by_actor_.erase(known);
  auto& entry = entries_.at(id);
  entry.actor = nullptr;
  move_to(entry, Phase::to_start);
  return id;
}

std::optional<std::chrono::milliseconds> InFlightTable::add_failure(SettlementId id,
                                                                    const RestartPolicy& policy,
                                                                    Failures::Time now) {
  auto& entry = entries_.at(id);
  const auto pause = entry.failures.add(policy, now);
  if (pause) entry.not_before = now + *pause;
  return pause;
}

void InFlightTable::unpark(SettlementId id) {
  const auto at = entries_.find(id);
  if (at != entries_.end() && at->second.phase == Phase::parked) move_to(at->second, Phase::to_start);
}

void InFlightTable::remove(SettlementId id) {
  const auto at = entries_.find(id);
  if (at == entries_.end()) return;
  --load_[at->second.rail];
  count_places(at->second.participant, -1);
  --counts_[static_cast<std::size_t>(at->second.phase)];
  entries_.erase(at);
}

void InFlightTable::move_to(Entry& entry, Phase phase) {
  --counts_[static_cast<std::size_t>(entry.phase)];
  ++counts_[static_cast<std::size_t>(phase)];
  entry.phase = phase;
}

}  // namespace settled
