// The settlements in flight as the intake knows them: each once, with its actor, its phase and the failures
// of its actors. All counts follow from the entries.
#pragma once
#include "domain/supervision.hpp"
#include "messages/actors.hpp"
#include "messages/transport/local.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

namespace settled {

enum class Phase : std::uint8_t {
  to_start,   // it has no actor: the last one failed. It gets one at the next look at the ledger
  queued,     // its actor begins when fewer settlements ask their banks
  inquiring,  // its actor asks the bank what became of the payment
  working,    // its actor continues by itself
  parked,     // it has no actor, and it waits for a person: it failed too often, or its connector is gone
};

class InFlightTable {
 public:
  struct Entry {
    SettlementActor actor;  // null in the phases to_start and parked
    std::size_t rail = 0;
    Phase phase = Phase::to_start;
    Failures failures = {};          // of its actors
    Failures::Time not_before = {};  // of its next actor
    std::string participant = {};    // whose share of the places it uses; empty: nobody's
  };

  InFlightTable() = default;
  explicit InFlightTable(std::size_t rails) : load_(rails + 1) {}

  const std::unordered_map<SettlementId, Entry>& all() const { return entries_; }
  std::size_t count(Phase phase) const { return counts_[static_cast<std::size_t>(phase)]; }
  /// Settlements per rail, and places that are taken. The last one is for settlements without a rail.
  const std::vector<std::size_t>& load() const { return load_; }
  /// Null if it has none, or if it is not in flight.
  SettlementActor actor_of(SettlementId id) const;
  bool has_actor(SettlementId id) const;

  /// From now on there are so many rails. They are never fewer than before.
  void grow_to(std::size_t rails);

  /// A place for an order that the ledger writer is recording.
  void take_place(std::size_t rail) { ++load_[rail]; }
  /// `per_rail` has the size that `load` had when the places were taken.
  void free_places(const std::vector<std::size_t>& per_rail);

  /// The places of a participant on all rails: a merchant by its name, a bank by its BIC.
  std::size_t places_of(const std::string& participant) const;
  void count_places(const std::string& participant, std::ptrdiff_t change);

  /// Without effect if it is in the table already.
  void add(SettlementId id, std::size_t rail, const std::string& participant = {});
  /// REQUIRES: it is in the table. The phase is `working`, or `queued` if the actor must ask its bank first.
  void set_actor(SettlementId id, SettlementActor actor, Phase phase);
  /// The settlement that has been queued longest begins to ask its bank. Nothing if none is queued.
  std::optional<SettlementId> next_inquiry();
  /// The bank has answered, or has been silent for long enough that another settlement may ask.
  void inquired(SettlementId id);
  /// The settlement whose actor had this address has no actor any more, and is to be started. Nothing if no
  /// settlement had it.
  std::optional<SettlementId> actor_ended(const caf::actor_addr& address);
  /// Returns the pause before its next actor; nothing: the policy gives it up. REQUIRES: it is in the table.
  std::optional<std::chrono::milliseconds> add_failure(SettlementId id, const RestartPolicy& policy,
                                                       Failures::Time now);
  /// REQUIRES: it is in the table and has no actor.
  void park(SettlementId id) { move_to(entries_.at(id), Phase::parked); }
  /// A parked settlement is to be started again.
  void unpark(SettlementId id);
  /// It has ended, or begins anew without its failures. REQUIRES: it has no actor.
  void remove(SettlementId id);

 private:
  void move_to(Entry& entry, Phase phase);

  std::unordered_map<SettlementId, Entry> entries_;
  std::unordered_map<caf::actor_addr, SettlementId> by_actor_;  // an index: who ended is told by address
  std::deque<SettlementId> queue_;  // in the order in which they were queued; some have left that phase
  std::array<std::size_t, 5> counts_{};
  std::vector<std::size_t> load_;
  std::unordered_map<std::string, std::ptrdiff_t> places_;
};

}  // namespace settled
