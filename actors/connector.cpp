#include "actors/connector.hpp"

#include "telemetry/failpoint.hpp"

namespace settled {
namespace {
using ConnectorSelf = ConnectorWithCalls::stateful_pointer<ConnectorCalls>;

/// Registers the call and returns the callback for its answer. The callback may run on any thread, so it only
/// sends a message.
Connector::Done begin(ConnectorSelf self, ConnectorCalls::Promise promise,
                      std::unordered_map<std::uint64_t, ConnectorCalls::Promise>& calls) {
  const auto ticket = ++self->state.next_ticket;
  calls.emplace(ticket, std::move(promise));
  return [me = ConnectorWithCalls{self}, ticket](RailAnswer answer) {
    caf::anon_send(me, CallDone{ticket, std::move(answer)});
  };
}

// Inquiries have places of their own. They resolve payments in doubt, so a bank that is full of payments must
// not block them.
void ask_waiting(ConnectorSelf self) {
  auto& state = self->state;
  while (!state.questions.empty() && state.inquiries.size() < state.settings.inquiries_max) {
    auto [inquiry, promise] = std::move(state.questions.front());
    state.questions.pop_front();
    state.connector->inquire(inquiry.settlement, begin(self, std::move(promise), state.inquiries));
  }
}
}  // namespace

ConnectorWithCalls::behavior_type connector(ConnectorSelf self, std::shared_ptr<Connector> rail,
                                            ConnectorSettings settings) {
  self->state.connector = std::move(rail);
  self->state.settings = std::move(settings);
  return {
      [=](const SendPayment& payment) -> caf::result<RailAnswer> {
        failpoint("in_connector");
        auto& state = self->state;
        // The thread may have been suspended. After `not_after`, another process may own the ledger.
        if (state.settings.clock() > payment.not_after)
          return RailAnswer{.outcome = Outcome::not_sent,
                            .code = "too_late",
                            .detail = "the time in which this payment may leave was over",
                            .reached = Reached::held_back};
        auto promise = self->make_response_promise<RailAnswer>();
        state.connector->send(payment.settlement, payment.settlement->attempts, payment.not_after,
                              begin(self, promise, state.sends));
        return promise;
      },
      [=](const InquirePayment& inquiry) -> caf::result<RailAnswer> {
        auto promise = self->make_response_promise<RailAnswer>();
        self->state.questions.emplace_back(inquiry, promise);
        ask_waiting(self);
        return promise;
      },
      [=](const CallDone& done) {
        auto& state = self->state;
        for (auto* calls : {&state.sends, &state.inquiries}) {
          const auto call = calls->find(done.ticket);
          if (call == calls->end()) continue;
          call->second.deliver(done.answer);
          calls->erase(call);
          return ask_waiting(self);
        }
      },
  };
}
}  // namespace settled
