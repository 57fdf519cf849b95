// Committed events: the stream of all of them, and the timeline of one settlement or account.
// http/event_feed.hpp sends the events to the open streams.
#include "domain/bank.hpp"
#include "http/call.hpp"
#include "http/desk.hpp"
#include "http/gate.hpp"
#include "http/partner_view.hpp"
#include "http/resources/operating/timelines.hpp"
#include "http/resources/resources.hpp"
#include "text/catalogue/general.hpp"
#include "text/encoding/utf8.hpp"

#include <caf/send.hpp>

namespace settled {
namespace {
struct StreamWanted {
  std::optional<std::int64_t> after;
  std::string after_from;  // where it was named, for a refusal
  std::string kind;
  Digest key{};  // of the client
};

/// The client has seen events that are not in our log: it was restored from a backup, or they came from
/// another server. There will be such an event one day, and it will be another one.
Problem beyond_the_log(const StreamWanted& wanted, std::int64_t last) {
  return problem_of({Errc::invalid_value, wanted.after_from,
                     say("event_to_come", event_id(0, *wanted.after), event_id(0, last)),
                     say("events_up_to", event_id(0, last))},
                    MoneyState::none);
}

std::vector<std::string> parties_of(const Ticket& ticket) {
  if (ticket.only_owner.empty()) return {};
  return {ticket.only_bank, other_spelling(ticket.only_bank), '@' + ticket.only_owner};
}

/// `place` is given back when the stream is closed.
void open_stream(Desk desk, Ticket& ticket, const StreamWanted& wanted, std::int64_t last,
                 std::shared_ptr<void> place) {
  if (wanted.after.value_or(0) > last) return ticket.refuse(beyond_the_log(wanted, last));
  auto& state = desk.self->state;
  const auto reader = ++state.last_reader;
  state.stream_places.emplace(reader, std::move(place));
  Response head;
  head.content_type = "text/event-stream";
  head.body = "retry: 2000\n\n";
  const auto front = caf::actor_cast<FrontActor>(desk.self);
  const auto signal = [front, reader](bool closed) {
    return [front, reader, closed] { caf::anon_send(front, FeedSignal{reader, closed}); };
  };
  const auto may_read = [keys = state.keys, key = wanted.key, bank = ticket.only_bank] {
    using namespace std::chrono;
    const auto now = duration_cast<microseconds>(system_clock::now().time_since_epoch()).count();
    const auto client = keys->find(key, now).client;
    return client && client->scopes.has(Scope::events_read) && client->bank == bank;
  };
  auto writer = ticket.stream(std::move(head), {signal(false), signal(true)});
  state.feed->open(reader, std::move(writer), wanted.after.value_or(last), last, wanted.kind,
                   parties_of(ticket), may_read);
}

Task stream(Call& call) {
  const auto query = query_of(call, {"after", "kind"});
  if (!query) return {};
  StreamWanted wanted;
  wanted.kind = (*query)["kind"];
  wanted.key = key_of(call.request).value_or(Digest{});
  // A browser that comes back sends the header and the URL that it began with. The header is newer.
  const auto* header = call.request.header("last-event-id");
  const std::string& text = header && !header->empty() ? *header : (*query)["after"];
  if (!text.empty()) {
    wanted.after = event_seq_from(text);
    wanted.after_from = header && !header->empty() ? "header:Last-Event-ID" : "?after";
    if (!wanted.after)
      call.errors.push_back(
          {Errc::invalid_value, wanted.after_from, say("not_an_event", excerpt(text)), say("event_form")});
  }
  return [wanted = std::move(wanted)](Desk desk, const TicketPtr& ticket) {
    const auto place = take_stream_place(desk, *ticket);
    if (!place) return;
    desk.ask<EventsCommitted>(&FrontActors::reader, ReadLastEvent{0}, ticket,
                              [=](Ticket& t, const EventsCommitted& newest) {
                                open_stream(desk, t, wanted, newest.last_seq, place);
                              });
  };
}
}  // namespace

std::shared_ptr<void> take_stream_place(Desk desk, Ticket& ticket) {
  const auto& streams = desk.self->state.streams;
  if (*streams >= desk.self->state.limits.streams_max) {
    ticket.refuse(problem_of({Errc::overloaded, "", say("no_stream_left")}, MoneyState::none));
    return nullptr;
  }
  // Counted from now on: many may be asked for before the first has its answer.
  ++*streams;
  return {streams.get(), [streams](void*) { --*streams; }};
}

void answer_timeline(Ticket& ticket, const EventPage& page) {
  answer_page(ticket, page.events, page.next > 0 ? event_id(0, page.next) : "",
              [&](std::string& out, const EventView& event) {
                append_event(out, ticket.only_bank.empty() ? event : for_partner(event));
              });
}

Task ask_timeline(Call& call, const Query& query, Uuid subject) {
  const ReadTimeline question{subject, number_cursor_of(call, query), limit_of(call, query), call.only_bank(),
                              call.client().only_owner()};
  const bool from_start = question.after == 0;
  return ask<EventPage>(&FrontActors::reader, question, [from_start](Ticket& ticket, const EventPage& page) {
    // Everything that exists began with an event.
    if (page.events.empty() && from_start) return ticket.refuse(nothing_here(say("nothing_with_id")));
    answer_timeline(ticket, page);
  });
}

Resource event_resource() {
  return {.schemas = R"json({
"Event": {"type": "object", "required": ["id", "kind", "subject", "at", "payload"], "properties": {
  "id": {"type": "string", "examples": ["0-17"]}, "kind": {"type": "string", "examples": ["settlement.completed"]},
  "subject": {"type": "string"}, "at": {"$ref": "#/components/schemas/Time"}, "payload": {"type": "object"}}}
})json",
          .routes = {{.method = "GET",
                      .pattern = "/api/v1/events",
                      .summary = "Committed events as they happen (SSE)",
                      .needs = Scope::events_read,
                      .answer = "text/event-stream",
                      .parameters = {"after", "kind_prefix", "Last-Event-ID"},
                      .read = stream}}};
}
}  // namespace settled
