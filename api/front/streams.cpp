#include "api/front/streams.hpp"

#include "text/catalogue/accounts.hpp"
#include "text/time.hpp"

namespace settled {

std::shared_ptr<void> take_stream_place(const FrontContext& context, Requester& requester) {
  const auto& streams = context.state.streams;
  if (*streams >= context.state.limits.streams_max) {
    requester.decline({Errc::overloaded, "", say_account("no_stream_left")});
    return nullptr;
  }
  const Shares& shares = context.state.stream_shares;
  if (!shares.has_room(requester.viewer.owner)) {
    requester.decline({Errc::overloaded, "", say_request("share_of_streams")});
    return nullptr;
  }
  // Counted from now on: many may be asked for before the first has its answer.
  ++*streams;
  return {streams.get(), [streams, of_share = shares.take(requester.viewer.owner)](void*) { --*streams; }};
}

StreamSignals keep_stream_place(const FrontContext& context, std::shared_ptr<void> place) {
  auto& state = context.state;
  const auto reader = ++state.last_reader;
  state.stream_places.emplace(reader, std::move(place));
  const auto signal = [front = context.front(), reader](bool closed) {
    return [=] { front.tell(FeedSignal{reader, closed}); };
  };
  return {reader, signal(false), signal(true)};
}

std::function<bool()> while_allowed(const FrontContext& context, const Credential& shown, Scope scope,
                                    const Viewer& viewer) {
  return [keys = context.state.keys, shown, scope, bank = viewer.bank] {
    const Micros now = wall_time();
    const auto client = keys->find(shown.key, now).client;
    return now < shown.ends_at && client && client->scopes.has(scope) && client->bank == bank;
  };
}

void follow_events(const FrontContext& context, const RequesterPtr& requester, const EventsWanted& wanted,
                   const std::function<std::shared_ptr<EventSink>(const StreamSignals&)>& open) {
  const auto place = take_stream_place(context, *requester);
  if (!place) return;
  context.ask<EventsCommitted>(
      &FrontActors::reader, ReadLastEvent{0}, requester,
      [=](Requester& asker, const EventsCommitted& newest) {
        const auto last = newest.last_seq;
        // The client has seen events that are not in our log: it was restored from a backup, or they came
        // from another server. There will be such an event one day, and it will be another one.
        if (wanted.after.value_or(0) > last)
          return asker.decline({Errc::invalid_value, wanted.after_from,
                                say_account("event_to_come", event_id(0, *wanted.after), event_id(0, last)),
                                say_account("events_up_to", event_id(0, last))});
        const auto signals = keep_stream_place(context, place);
        context.state.feed->open(signals.reader, open(signals), wanted.after.value_or(last), last,
                                 wanted.kind, parties_of(asker.viewer),
                                 while_allowed(context, wanted.shown, Scope::events_read, asker.viewer),
                                 asker.viewer.sees_freezes());
      });
}

}  // namespace settled
