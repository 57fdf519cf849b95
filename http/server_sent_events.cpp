#include "http/server_sent_events.hpp"

#include "http/json/json_out.hpp"

namespace settled {

std::string server_sent_event(const EventView& event) {
  return "id: " + event_id(event.stream, event.seq) + "\nevent: " + event.kind +
         "\ndata: " + shaped(event_shape, event) + "\n\n";
}

std::shared_ptr<EventStream> open_event_stream(PendingRequest& asker, const StreamSignals& signals) {
  Response head;
  head.content_type = "text/event-stream";
  head.body = "retry: 2000\n\n";
  return std::make_shared<EventStream>(asker.stream(std::move(head), {signals.drained, signals.closed}));
}

}  // namespace settled
