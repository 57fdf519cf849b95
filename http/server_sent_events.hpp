// Streams as server-sent events (text/event-stream).
#pragma once
#include "api/front/streams.hpp"
#include "http/pending_request.hpp"

namespace settled {

std::string server_sent_event(const EventView& event);
class EventStream final : public EventSink {
 public:
  explicit EventStream(StreamWriter writer) : writer_(std::move(writer)) {}
  bool write(std::string text) { return writer_.send(std::move(text)); }
  bool send(const EventView& event) override { return write(server_sent_event(event)); }
  bool keep_alive() override { return write(": keep-alive\n\n"); }
  std::size_t buffered() const override { return writer_.buffered(); }
  bool closed() const override { return writer_.closed(); }
  void close() override { writer_.close(); }

 private:
  StreamWriter writer_;
};

/// Answers the request with the head of a stream.
std::shared_ptr<EventStream> open_event_stream(PendingRequest& asker, const StreamSignals& signals);

}  // namespace settled
