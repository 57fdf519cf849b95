// The stream of events. The feed gives a client no more than it takes, so one that does not read costs little
// memory.
#include "api/streams.hpp"
#include "rpc/call.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/general.hpp"

namespace settled::rpc {
namespace {
class EventStream final : public EventSink {
 public:
  EventStream(const Call& call, const StreamSignals& signals) : remote_(call.remote), lang_(call.head.lang) {
    const auto life = std::make_shared<Life>(signals);
    life_ = life;  // cppcheck-suppress useInitializationList
    remote_.post([life](Exchange& exchange) {
      exchange.open_stream([life](std::size_t written) {
        if ((life->buffered -= written) == 0) life->signals.drained();
      });
    });
  }

  bool send(const EventView& event) override {
    const auto life = life_.lock();
    if (!life) return false;
    pb::SettlementEvent out;
    out.set_id(event_id(event.stream, event.seq));
    out.set_kind(event.kind);
    out.set_subject(event.subject);
    put(event.at, *out.mutable_at());
    out.set_payload(event.payload);
    const auto bytes = bytes_of(out);
    life->buffered += bytes.Length();
    remote_.post([bytes](Exchange& exchange) { exchange.write(bytes); });
    return true;
  }
  bool keep_alive() override { return !closed(); }  // gRPC has pings of its own
  std::size_t buffered() const override {
    const auto life = life_.lock();
    return life ? life->buffered.load() : 0;
  }
  bool closed() const override { return life_.expired(); }
  void close() override {
    remote_.post([why = say_access("rpc_stream_ended").in(lang_)](Exchange& exchange) {
      exchange.end({grpc::UNAVAILABLE, why});
    });
  }

 private:
  /// It lives as long as the call does.
  struct Life {
    explicit Life(StreamSignals to) : signals(std::move(to)) {}
    ~Life() { signals.closed(); }
    Life(const Life&) = delete;
    Life& operator=(const Life&) = delete;

    const StreamSignals signals;
    std::atomic<std::size_t> buffered{0};
  };

  const Remote remote_;
  const Lang lang_;
  std::weak_ptr<Life> life_;
};
}  // namespace

Task stream_events(Call& call, Exchange& exchange) {
  constexpr std::size_t kinds_max = 1'024;  // each event is compared with them
  pb::StreamRequest request;
  if (!call.read(exchange, request)) return {};
  const EventsWanted wanted{event_seq_from(request.after()), "/after", request.kind(),
                            call.head.who.credential};
  if (!request.after().empty() && !wanted.after)
    call.errors.push_back(not_allowed("/after", request.after(), say("event_form")));
  if (wanted.kind.size() > kinds_max)
    call.errors.push_back(not_allowed("/kind", wanted.kind, say("at_most_bytes", kinds_max)));
  return [wanted](const Desk& desk, const CallPtr& asker) {
    follow_events(desk, asker, wanted, [asker](const StreamSignals& signals) {
      asker->seen(200);
      return std::make_shared<EventStream>(*asker, signals);
    });
  };
}
}  // namespace settled::rpc
