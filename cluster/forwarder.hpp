// The end of a call at the client's node. A request waits here while there is no owner. It is sent again only
// if it was returned, or if it changes nothing.
#pragma once
#include "cluster/owner_gate.hpp"
#include "cluster/wire.hpp"

#include <chrono>
#include <map>
#include <set>

namespace settled {

struct ForwardingRules {
  std::function<bool(const Request&)> may_change;
  /// The answer if there is no owner. `sent`: the outcome is unknown.
  std::function<Response(const Request&, bool sent)> refusal;
};

/// For the thread of its actor.
class Forwarder {
 public:
  using Time = std::chrono::steady_clock::time_point;

  Forwarder(wire::Outlet outlet, OwnerGate& gate, ForwardingRules rules)
      : outlet_(std::move(outlet)), gate_(gate), rules_(std::move(rules)) {}

  void add(Request request, Responder responder);
  /// Gives those that wait to the gate, or else to this link. 0: there is none.
  void pass_on(wire::LinkId owner);
  /// Refuses those that have waited since before this time.
  void turn_away(Time before);
  void receive(wire::LinkId link, wire::Message& message);
  void link_lost(wire::LinkId link);

 private:
  /// As many as the owner takes at a time.
  static constexpr std::size_t calls_max = 20'000;
  /// In memory. Their keys are not checked yet.
  static constexpr std::size_t bytes_max = 128 << 20;

  struct Call {
    Request request;
    Responder responder;
    std::size_t bytes = 0;
    Time since = {};        // it waits
    wire::LinkId link = 0;  // 0: it waits
    bool answered = false;  // in part
    StreamWriter stream = {};
    std::uint64_t streamed = 0;
  };

  void forward(wire::CallId id, const Call& call);
  void send_piece(wire::CallId id, const Call& call, std::size_t at);
  void answer(Call& call, wire::Answer& answer);
  std::function<void(Responder)> rest_of(wire::CallId id);
  /// Returns a function for any thread, which does nothing once the call is over.
  std::function<void()> later(wire::CallId id, void (Forwarder::*work)(wire::CallId));
  void report_room(wire::CallId id);
  void give_up(wire::CallId id);
  void wait_again(wire::CallId id);
  void fail(wire::CallId id);
  void forget(wire::CallId id);

  const wire::Outlet outlet_;
  OwnerGate& gate_;
  const ForwardingRules rules_;
  std::map<wire::CallId, Call> calls_;
  std::set<std::pair<Time, wire::CallId>> waiting_;
  std::size_t bytes_ = 0;
  wire::CallId last_id_ = 0;
};
}  // namespace settled
