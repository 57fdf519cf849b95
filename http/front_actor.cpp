#include "http/front_actor.hpp"

#include "http/resources/money/orders.hpp"
#include "telemetry/failpoint.hpp"

namespace settled {
namespace {
using Self = FrontActor::stateful_pointer<FrontState>;

constexpr std::chrono::seconds poll_every{1};
constexpr int keep_alive_ticks = 15;
constexpr int bank_history_ticks = BankHistory::every / 1'000'000;

/// Each request gets its own part of the answer.
void distribute(Self self, GatheredOrders& asked, Submissions& all) {
  auto next = all.results.begin();
  for (auto& [ticket, orders] : asked.calls) {
    Submissions own;
    const auto end = next + static_cast<std::ptrdiff_t>(orders);
    own.results.assign(std::make_move_iterator(next), std::make_move_iterator(end));
    next = end;
    guarded(ticket, [&, &t = ticket] { answer_orders(self, t, own); });
    // The answer is given: whatever happens now must not give another one.
    static_cast<void>(failpoint_fails("after_ack"));
  }
}

void tell_turn(FrontState& state) {
  state.turn->waits_since(state.gathered.empty() ? std::nullopt
                                                 : std::optional(state.gathered.front().since));
}

// Self-clocking: an idle service hands a call on at once, a busy one gathers while it writes.
void hand_gathered(Self self) {
  auto& state = self->state;
  state.handing = false;
  while (!state.gathered.empty() && state.asked.size() < state.limits.submissions_max) {
    const auto asked = std::make_shared<GatheredOrders>(std::move(state.gathered.front()));
    state.gathered.pop_front();
    if (!state.actors.intake) {
      for (const auto& call : asked->calls) answer_unavailable(*call.ticket, false);
      continue;
    }
    for (const auto& call : asked->calls) call.ticket->place.reset();
    asked->since = std::chrono::steady_clock::now();
    state.asked.push_back(asked);
    // The time limit is `give_up_waiting`: one look a second at all of them.
    self->request(state.actors.intake, caf::infinite, std::move(asked->question))
        .then(
            [=](Submissions& answer) {
              std::erase(self->state.asked, asked);
              hand_gathered(self);
              distribute(self, *asked, answer);
            },
            [=](caf::error& why) {
              std::erase(self->state.asked, asked);
              hand_gathered(self);
              for (const auto& call : asked->calls) answer_failed(*call.ticket, why);
            });
  }
  tell_turn(state);
}

void gather(Self self, const TicketPtr& ticket) {
  failpoint("after_parse");
  auto& state = self->state;
  auto& asked = ticket->orders->orders;
  const auto count = asked.orders.size();
  if (count == 0) return answer_orders(self, ticket, {});  // no order of the batch was well formed
  auto* open = state.gathered.empty() ? nullptr : &state.gathered.back();
  if (!open || open->question.caller != asked.caller ||
      open->question.orders.size() + count > state.limits.gathered_max) {
    open = &state.gathered.emplace_back();
    open->question.caller = asked.caller;
    open->since = std::chrono::steady_clock::now();
    tell_turn(state);
  }
  open->calls.push_back({ticket, count});
  auto& orders = open->question.orders;
  orders.insert(orders.end(), std::make_move_iterator(asked.orders.begin()),
                std::make_move_iterator(asked.orders.end()));
  asked.orders.clear();
  // Behind the calls that have come in already.
  if (!std::exchange(state.handing, true)) self->send(self, HandGathered{});
}

/// Longer than `answer_max` nobody waits. What was only gathered nobody has yet.
void give_up_waiting(Self self) {
  auto& state = self->state;
  const auto limit = std::chrono::steady_clock::now() - state.limits.answer_max;
  std::vector<TicketPtr> late;
  const auto too_long = [&](GatheredOrders& orders) {
    for (const auto& call : orders.calls) late.emplace_back(call.ticket)->place.reset();
    orders.calls.clear();  // their places are free; should an answer still come, nobody waits for it
  };
  while (!state.gathered.empty() && state.gathered.front().since < limit) {
    too_long(state.gathered.front());
    state.gathered.pop_front();
  }
  while (!state.asked.empty() && state.asked.front()->since < limit) {
    too_long(*state.asked.front());
    state.asked.pop_front();
  }
  hand_gathered(self);
  // Only now: a client that tries again at once must not find its own old order in the queue.
  for (const auto& ticket : late) answer_unavailable(*ticket, true);
}

/// For the pictures of the console.
void note_banks(Self self) {
  if (!self->state.actors.banks) return;
  self->request(self->state.actors.banks, self->state.limits.answer_max, ReadConnectors{})
      .then(
          [self](const ConnectorsFound& found) {
            using namespace std::chrono;
            const auto now = duration_cast<microseconds>(system_clock::now().time_since_epoch()).count();
            self->state.bank_history.note(now, found.connectors);
          },
          [](caf::error&) {});
}
}  // namespace

FrontActor::behavior_type front_actor(Self self, const FrontLimits& limits, std::shared_ptr<Replays> replays,
                                      std::shared_ptr<Turn> turn, std::shared_ptr<const KeyRing> keys) {
  self->state.limits = limits;
  self->state.replays = std::move(replays);
  self->state.turn = std::move(turn);
  self->state.keys = std::move(keys);
  self->state.feed = std::make_unique<EventFeed>(
      [self](std::uint64_t reader, std::int64_t after, int limit, bool with_banks) {
        self->request(self->state.actors.reader, self->state.limits.answer_max,
                      ReadEvents{0, after, limit, with_banks})
            .then([self, reader](const EventPage& page) { self->state.feed->page(reader, page.events); },
                  [self, reader](caf::error&) { self->state.feed->page_failed(reader); });
      });
  self->state.answer_maker = self->spawn<caf::detached + caf::linked>(answer_maker);
  self->delayed_send(self, poll_every, FrontTick{});
  return {
      [self](const TicketPtr& ticket) {
        guarded(ticket, [&] {
          if (ticket->orders)
            gather(self, ticket);
          else
            ticket->task(self, ticket);
        });
      },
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
      [self](const FrontTick&) {
        give_up_waiting(self);
        self->state.searches.turn_away(self->state.limits.search_turn_max);
        self->state.feed->tick();
        if (++self->state.ticks % keep_alive_ticks == 0) self->state.feed->keep_alive();
        if (self->state.ticks % bank_history_ticks == 1) note_banks(self);
        self->delayed_send(self, poll_every, FrontTick{});
      },
  };
}
}  // namespace settled
