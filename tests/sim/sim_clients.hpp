// Simulated clients. They send an order with the same key until they have an answer, and check that the
// answer agrees with the ledger.
#pragma once
#include "tests/ledger/memory_ledger_store.hpp"
#include "tests/sim/verdict.hpp"
#include "tests/sim/virtual_actors.hpp"

#include <caf/event_based_actor.hpp>

#include <functional>
#include <vector>

namespace settled::tests {

/// One order that a client wants to have settled. Two wishes may have the same key, with equal or different
/// content.
struct Wish {
  std::string caller;
  NewSettlement order;
  bool answered = false;  // it has a durable answer: recorded, replayed, or refused for good
};

struct SimClientsSettings {
  std::shared_ptr<const MemoryBooks> books;
  /// The intake that takes orders now. Empty while the process is down.
  std::function<IntakeActor()> intake;
  /// True if the next answer is lost on its way to the client.
  std::function<bool()> loses_answer = [] { return false; };
};

class SimClients {
 public:
  SimClients(VirtualActors& world, Verdict& verdict, SimClientsSettings settings);

  std::size_t wish(std::string caller, NewSettlement order);
  /// Sends these wishes in one call, and repeats it until each has an answer.
  void send(const std::vector<std::size_t>& wishes);
  const std::string& caller(std::size_t wish) const { return wishes_[wish].caller; }
  bool all_answered() const;
  std::size_t resent = 0;

 private:
  void call(caf::event_based_actor* self, std::vector<std::size_t> wishes);
  void later(std::vector<std::size_t> wishes);
  void await(caf::event_based_actor* self, SettlementId id);
  void answered(std::size_t wish, const Submission& answer);
  void check_recorded(const Wish& wish, const Submission& answer);
  void maybe_refund(const std::string& caller, const Settlement& paid);

  VirtualActors& world_;
  Verdict& verdict_;
  SimClientsSettings settings_;
  std::vector<Wish> wishes_;
  int undecided_ = 0;  // transfers whose client may still want a refund
  caf::actor actor_;
};

}  // namespace settled::tests
