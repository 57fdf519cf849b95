#include "http/server_sent_events.hpp"

#include "http/json/json_out.hpp"

namespace settled {
namespace {
class EventStreamSink final : public EventSink {
 public:
  explicit EventStreamSink(StreamWriter writer) : writer_(std::move(writer)) {}
  bool send(const std::string& frame) override { return writer_.send(frame); }
  bool keep_alive() override { return writer_.send(": keep-alive\n\n"); }
  std::size_t buffered() const override { return writer_.buffered(); }
  bool closed() const override { return writer_.closed(); }
  void close() override { writer_.close(); }

 private:
  StreamWriter writer_;
};
}  // namespace

std::string server_sent_event(const EventView& event) {
  std::string text = "id: " + event_id(event.stream, event.seq) + "\nevent: " + event.kind + "\ndata: ";
  append_event(text, event);
  text += "\n\n";
  return text;
}

std::shared_ptr<EventSink> open_event_stream(Ticket& ticket, const StreamSignals& signals) {
  Response head;
  head.content_type = "text/event-stream";
  head.body = "retry: 2000\n\n";
  return std::make_shared<EventStreamSink>(ticket.stream(std::move(head), {signals.drained, signals.closed}));
}

}  // namespace settled
