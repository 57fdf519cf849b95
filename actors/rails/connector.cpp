#include "actors/rails/connector.hpp"

#include "telemetry/failpoint.hpp"

namespace settled {
namespace {
using ConnectorSelf = ConnectorWithCalls::stateful_pointer<ConnectorCalls>;

RailAnswer was_replaced(Outcome outcome) {
  return {.outcome = outcome,
          .code = "connector_changed",
          .detail = "the settings of the connector have just changed",
          .reached = Reached::held_back};
}

/// Registers the call and returns the callback for its answer. The callback may run on any thread, so it only
/// sends a message.
Connector::Done begin(ConnectorSelf self, ConnectorCalls::Promise promise) {
  const auto ticket = ++self->state.next_ticket;
  self->state.calls.emplace(ticket, std::move(promise));
  return [me = ConnectorWithCalls{self}, ticket](RailAnswer answer) {
    caf::anon_send(me, CallDone{ticket, std::move(answer)});
  };
}
}  // namespace

ConnectorWithCalls::behavior_type connector(ConnectorSelf self, FindConnector in_use, Clock steady) {
  self->state.in_use = std::move(in_use);
  self->state.steady = std::move(steady);
  return {
      [=](const SendPayment& payment) -> caf::result<RailAnswer> {
        failpoint("in_connector");
        auto& state = self->state;
        // The thread may have been suspended. After `not_after`, another process may own the ledger.
        if (state.steady() > payment.not_after)
          return RailAnswer{.outcome = Outcome::not_sent,
                            .code = "too_late",
                            .detail = "the time in which this payment may leave was over",
                            .reached = Reached::held_back};
        // Otherwise the sender would take the send for ended while it still runs, and 'not found' for a
        // proof.
        const auto rail = state.in_use();
        if (!rail.connector || rail.send_max > payment.lasts_max) return was_replaced(Outcome::not_sent);
        auto promise = self->make_response_promise<RailAnswer>();
        rail.connector->send(payment.settlement, payment.settlement->attempts, payment.not_after,
                             begin(self, promise));
        return promise;
      },
      [=](const InquirePayment& inquiry) -> caf::result<RailAnswer> {
        const auto rail = self->state.in_use().connector;
        if (!rail) return was_replaced(Outcome::unknown);
        auto promise = self->make_response_promise<RailAnswer>();
        std::invoke(inquiry.checks_health ? &Connector::check : &Connector::inquire, *rail,
                    inquiry.settlement, begin(self, promise));
        return promise;
      },
      [=](CallDone& done) {
        if (auto call = self->state.calls.extract(done.ticket)) call.mapped().deliver(std::move(done.answer));
      },
  };
}
}  // namespace settled
