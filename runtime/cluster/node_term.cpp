// A node's time as the owner, from the claim to the release.
#include "runtime/cluster/node.hpp"
#include "runtime/cluster/repeat.hpp"
#include "runtime/parts/parts.hpp"
#include "telemetry/log.hpp"

#include <caf/send.hpp>

namespace settled {
using namespace std::chrono_literals;

void Node::serve_term(const Term& term) {
  const auto owner = std::make_shared<PartContext>(process_, term.owner, this);
  hand_over_to_.set("");
  // On another thread, because a start may block.
  auto watch = repeat(20ms, [&] {
    if (owner->books.lost()) return;
    if (!lease_.state()->holds)
      owner->books.lose("this node has lost the lease");
    else if (process_.ending && !owner_.get())
      owner->books.lose("this node is stopping");
  });
  const auto failure = begin_term(term, *owner);
  std::string successor;
  if (failure.empty()) {
    owner_.set(owner);
    successor = await_end_of_term(*owner);
    answer_open_requests(*owner);
  }
  // The next owner need not wait for an actor that hangs, because the epoch fences it.
  watch = repeat(100ms, [&, due = std::chrono::steady_clock::now() + owner->sends_grace() + 2s] {
    const auto late = std::chrono::steady_clock::now() - due;
    if (late > 0s) lease_.release(successor);
    if (late < 60s) return;
    log_error("term_does_not_end");
    std::_Exit(EX_UNAVAILABLE);
  });
  owner->stop();  // on this thread: an actor system of CAF waits for each other thread that has spawned in it
  watch = {};
  lease_.release(successor);
  owner_.set(nullptr);
  lease_.term_is_over(failure);
  log_info("standby", {{"successor", successor}});
}

std::string Node::begin_term(const Term& term, PartContext& owner) {
  for (const auto& connector : term.open_breakers)
    owner.connectors.health.breaker(connector, BreakerState::OPEN);
  try {
    or_start_failure([&] {
      owner.start(parts_of_owner);
      owner.front->connect(owner.actors);
    });
  } catch (const StartFailure& failure) {
    log_error("takeover_failed", {{"why", failure.what()}});
    if (failure.code != EX_UNAVAILABLE) process_.end_process(failure.code);
    return failure.what();
  }
  gate_.open(term.number, std::bind_front(&PartContext::take, &owner));
  mesh_.gate_changed();
  log_info("owner", {{"term", term.number}});
  return {};
}

std::string Node::await_end_of_term(PartContext& owner) {
  for (; !owner.books.lost(); std::this_thread::sleep_for(20ms)) {
    const auto state = lease_.state();
    if (process_.ending) {
      const NodeView* next = successor_among(state->cluster.nodes);
      return next ? next->address : "";
    }
    if (auto wished = hand_over_to_.get(); !wished.empty()) return wished;
    if (!state->asked_by.empty()) return state->asked_by;
    if (owner.books.quarantine_has_changed()) return state->self.address;
  }
  return {};
}

void Node::answer_open_requests(PartContext& owner) {
  const auto wait_for_none = [&](int (OwnerGate::*open)() const, std::chrono::milliseconds most) {
    const auto until = std::chrono::steady_clock::now() + most;
    while ((gate_.*open)() > 0 && !owner.books.lost() && std::chrono::steady_clock::now() < until)
      std::this_thread::sleep_for(2ms);
  };
  // An import or a download takes long, so other requests go on meanwhile.
  wait_for_none(&OwnerGate::open_transfers, 30s);
  gate_.close();
  mesh_.gate_changed();
  owner.front->shared().actor.tell(EndWaits{});
  wait_for_none(&OwnerGate::unanswered, owner.front->shared().limits.answer_max);
  gate_.cut_ties();
}
}  // namespace settled
