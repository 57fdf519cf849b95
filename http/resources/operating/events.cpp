// Committed events: the stream of all of them, and the timeline of one settlement or account.
// api/front/event_feed.hpp sends the events to the open streams.
#include "api/access/viewer.hpp"
#include "api/story.hpp"
#include "http/call.hpp"
#include "http/front/gate.hpp"
#include "http/json/body.hpp"
#include "http/resources/connectors/connector_json.hpp"
#include "http/resources/operating/timelines.hpp"
#include "http/resources/resources.hpp"
#include "http/server_sent_events.hpp"
#include "http/tasks.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"

namespace settled {
namespace {
Task stream(Call& call) {
  const auto query = query_of(call, {"after", "kind"});
  if (!query) return {};
  EventsWanted wanted;
  wanted.kind = (*query)["kind"];
  wanted.shown = credential_of(call.request);
  // A browser that comes back sends the header and the URL that it began with. The header is newer.
  const auto* header = call.request.header("last-event-id");
  const std::string& text = header && !header->empty() ? *header : (*query)["after"];
  if (!text.empty()) {
    wanted.after = event_seq_from(text);
    wanted.after_from = header && !header->empty() ? "header:Last-Event-ID" : "?after";
    if (!wanted.after)
      call.errors.push_back({Errc::invalid_value, wanted.after_from,
                             say_account("not_an_event", excerpt(text)), say_account("event_form")});
  }
  return [wanted = std::move(wanted)](FrontContext context, const PendingPtr& asker) {
    follow_events(context, asker, wanted,
                  [asker](const StreamSignals& signals) { return open_event_stream(*asker, signals); });
  };
}

ResendEvents nats_resend_body(Body& in) {
  in.named("NatsResend");
  const auto text = in.digits("from", true,
                              {.says = "The id or the number of the first event that goes again.",
                               .more = R"({"type":["string","integer"]})"})
                        .value_or("1");
  const auto from = event_seq_from(text);
  if (!from)
    in.refuse("from", Errc::invalid_value, say_account("not_an_event", excerpt(text)),
              say_account("event_form"));
  return {from.value_or(1)};
}

void timeline_shape(Shape out, const EventPage& page, const Viewer& viewer) {
  out.named("Timeline");
  out.list("data", as_story(page.items, viewer), event_shape);
  out.text_or_null("next_cursor", page.next > 0 ? event_id(0, page.next) : "");
  out.only_if(!page.exchanges.empty())
      .list("exchanges", page.exchanges, exchange_shape,
            {"On the first page, for the institution: the first and the last 50 calls to banks, if there are "
             "any."});
}

void nats_resent_shape(Shape out, const ResendEvents& request, const EventsResent& resent) {
  out.named("NatsResent");
  out.text("from", event_id(0, request.from));
  out.number("count", resent.count);
}

Task resend_to_nats(Call& call) {
  const auto request = read_body<nats_resend_body>(call);
  if (!request) return {};
  return [request = *request, caller = call.acting()](FrontContext context, const PendingPtr& asker) {
    if (!context.state.actors.nats)
      return asker->decline({Errc::not_found, "", say_access("nats_not_set"), verbatim("NATS_URL")});
    context.ask<EventsResent>(
        &FrontActors::nats, request, asker, [=](PendingRequest& t, const EventsResent& resent) {
          if (refused(t, resent.refusal)) return;
          const auto told = shaped(nats_resent_shape, request, resent);
          context.ask<EventNoted>(
              &FrontActors::ledger, NoteEvent{.kind = "nats.resent", .payload = told, .caller = caller},
              asker, [told](PendingRequest& last, const EventNoted&) { answer_json(last, 202, told); });
        });
  };
}
}  // namespace

void answer_timeline(PendingRequest& asker, const EventPage& page) {
  answer_with(asker, 200, timeline_shape, page, asker.viewer);
}

Task ask_timeline(Call& call, const Query& query, Uuid subject) {
  ReadTimeline question{subject, number_cursor_of(call, query), limit_of(call, query)};
  only_own(call.viewer(), question);
  const bool from_start = question.after == 0;
  question.with_exchanges = from_start && call.viewer().sees_exchanges();
  return ask<EventPage>(&FrontActors::reader, question,
                        [from_start](PendingRequest& asker, const EventPage& page) {
                          // Everything that exists began with an event.
                          if (page.items.empty() && from_start)
                            return asker.refuse(nothing_here(say_request("nothing_with_id")));
                          answer_timeline(asker, page);
                        });
}

Resource event_resource() {
  return {.shapes = {described<nats_resend_body>, described<event_shape>, described<timeline_shape>,
                     described<nats_resent_shape>},
          .routes = {{.method = "GET",
                      .pattern = "/api/v1/events",
                      .summary = "Committed events as they happen (SSE)",
                      .needs = Scope::events_read,
                      .answer = "text/event-stream",
                      .parameters = {"after", "kind_prefix", "Last-Event-ID"},
                      .read = stream},
                     {.method = "POST",
                      .pattern = "/api/v1/nats/resend",
                      .summary = "Publish events to NATS again",
                      .needs = Scope::operations_write,
                      .control = Control::free,
                      .body = "NatsResend",
                      .status = 202,
                      .answer = "NatsResent",
                      .refusals = {Errc::not_found},
                      .read = resend_to_nats}}};
}
}  // namespace settled
