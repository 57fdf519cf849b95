// The stream of events. The feed gives a client no more than it takes, so one that does not read costs little
// memory.
#include "api/front/streams.hpp"
#include "rpc/call.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/orders.hpp"

namespace settled::rpc {
namespace {
class EventStream final : public EventSink {
 public:
  EventStream(const Call& call, const StreamSignals& signals)
      : writer_(call.responder.stream({.content_type = {}, .headers = call.head.answer_metadata},
                                      {signals.drained, signals.closed})) {}

  bool send(const EventView& event) override {
    pb::SettlementEvent out;
    out.set_id(event_id(event.stream, event.seq));
    out.set_kind(event.kind);
    out.set_subject(event.subject);
    put(event.at, *out.mutable_at());
    out.set_payload(event.payload);
    return writer_.send(out.SerializeAsString());
  }
  bool keep_alive() override { return !closed(); }  // gRPC has pings of its own
  std::size_t buffered() const override { return writer_.buffered(); }
  bool closed() const override { return writer_.closed(); }
  void close() override { writer_.close(); }

 private:
  StreamWriter writer_;
};
}  // namespace

Task stream_events(Call& call, const Request& sent) {
  constexpr std::size_t kinds_max = 1'024;  // each event is compared with them
  pb::StreamRequest request;
  if (!call.read(sent, request)) return {};
  const EventsWanted wanted{event_seq_from(request.after()), "/after", request.kind(),
                            call.head.who.credential};
  if (!request.after().empty() && !wanted.after)
    call.errors.push_back(not_allowed("/after", request.after(), say_account("event_form")));
  if (wanted.kind.size() > kinds_max)
    call.errors.push_back(not_allowed("/kind", wanted.kind, say_order("at_most_bytes", kinds_max)));
  return [wanted](const FrontContext& context, const CallPtr& asker) {
    follow_events(context, asker, wanted, [asker](const StreamSignals& signals) {
      asker->seen(200);
      return std::make_shared<EventStream>(*asker, signals);
    });
  };
}
}  // namespace settled::rpc
