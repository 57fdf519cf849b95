// Streams as server-sent events (text/event-stream).
#pragma once
#include "api/streams.hpp"
#include "http/ticket.hpp"

namespace settled {

std::string server_sent_event(const EventView& event);
/// Answers the request with the head of a stream.
std::shared_ptr<EventSink> open_event_stream(Ticket& ticket, const StreamSignals& signals);

}  // namespace settled
