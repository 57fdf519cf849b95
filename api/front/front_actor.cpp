#include "api/front/front_actor.hpp"

#include "api/front/answer_maker.hpp"
#include "api/front/gathering.hpp"
#include "text/time.hpp"

namespace settled {
namespace {
using Self = FrontActor::stateful_pointer<FrontState>;

constexpr std::chrono::seconds poll_every{1};
constexpr int keep_alive_ticks = 15;
constexpr int bank_history_ticks = BankHistory::every / 1'000'000;

/// For the pictures of the console.
void note_banks(Self self) {
  if (!self->state.actors.banks) return;
  self->request(self->state.actors.banks.handle(), self->state.limits.answer_max, ReadConnectors{})
      .then(
          [self](const ConnectorsFound& found) {
            self->state.bank_history.note(wall_time(), found.connectors);
          },
          [](caf::error&) {});
}
}  // namespace

FrontActor::behavior_type front_actor(Self self, const FrontActorSettings& settings) {
  self->state.limits = settings.limits;
  self->state.stream_shares = Shares(settings.limits.streams_max);
  self->state.backlog = settings.backlog;
  self->state.backlog->waits_since(std::nullopt);  // the orders of an actor that has failed
  self->state.keys = settings.keys;
  self->state.feed = std::make_unique<EventFeed>(
      [self](std::uint64_t reader, std::int64_t after, int limit, bool with_banks) {
        self->request(self->state.actors.reader.handle(), self->state.limits.answer_max,
                      ReadEvents{0, after, limit, with_banks})
            .then([self, reader](const EventPage& page) { self->state.feed->page(reader, page.items); },
                  [self, reader](caf::error&) { self->state.feed->page_failed(reader); });
      });
  self->state.answer_maker = self->spawn<caf::detached + caf::linked>(answer_maker);
  self->delayed_send(self, poll_every, FrontTick{});
  return {
      [self](const RequesterPtr& requester) { guarded(requester, [&] { requester->begin(self); }); },
      [self](const EventsCommitted& news) {
        self->state.feed->committed(news.last_seq, news.only_settlements);
      },
      [self](const FrontConnected& connected) { self->state.actors = connected.actors; },
      [self](const FeedSignal& signal) {
        if (!signal.closed) return self->state.feed->drained(signal.reader);
        self->state.feed->close(signal.reader);
        self->state.stream_places.erase(signal.reader);
      },
      [self](const HandGathered&) { hand_gathered(self); },
      [self](const EndWaits&) {
        self->state.waits_ended = true;
        for (const auto& wait : std::exchange(self->state.waits, {})) wait.second(nullptr);
      },
      [self, on_slowest = settings.on_slowest_stream](const FrontTick&) {
        give_up_waiting(self);
        self->state.searches.turn_away(self->state.limits.search_turn_max);
        self->state.feed->tick();
        on_slowest(self->state.feed->slowest());
        if (++self->state.ticks % keep_alive_ticks == 0) self->state.feed->keep_alive();
        if (self->state.ticks % bank_history_ticks == 1) note_banks(self);
        self->delayed_send(self, poll_every, FrontTick{});
      },
  };
}
}  // namespace settled
