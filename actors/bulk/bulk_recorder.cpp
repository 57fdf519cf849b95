#include "actors/bulk/bulk_recorder.hpp"

#include <utility>

namespace settled {
namespace {
using RecorderSelf = BulkRecorderActor::stateful_pointer<BulkRecorderState>;

auto look_later(RecorderSelf self) {
  return [self](const caf::error&) {
    self->delayed_send(self, self->state.settings.retry_after, LookForBulkEvents{});
  };
}

/// One after the other, so that the chain has them in their order.
void append_to_chain(RecorderSelf self, const BulkEvents& found, std::size_t next) {
  if (next == found.events.size()) return self->send(self, LookForBulkEvents{});
  self->request(self->state.settings.ledger, caf::infinite, found.events[next])
      .then([=](const EventNoted&) { append_to_chain(self, found, next + 1); }, look_later(self));
}

void look_for_events(RecorderSelf self) {
  self->state.working = true;
  // A request that comes during this look may be about an event that the look does not see.
  const auto asked_before = std::ssize(self->state.waiting);
  self->request(self->state.settings.store, caf::infinite, ReadBulkEvents{})
      .then(
          [=](const BulkEvents& found) {
            if (!found.events.empty()) return append_to_chain(self, found, 0);
            auto& waiting = self->state.waiting;
            for (auto one = waiting.begin(); one != waiting.begin() + asked_before; ++one)
              one->deliver(EventNoted{});
            waiting.erase(waiting.begin(), waiting.begin() + asked_before);
            self->state.working = !waiting.empty();
            if (self->state.working) self->send(self, LookForBulkEvents{});
          },
          look_later(self));
}
}  // namespace

BulkRecorderActor::behavior_type bulk_recorder(RecorderSelf self, BulkRecorderSettings settings) {
  self->state.settings = std::move(settings);
  look_for_events(self);
  return {
      [=](const RecordBulkEvents&) {
        auto promise = self->make_response_promise<EventNoted>();
        self->state.waiting.push_back(promise);
        if (!self->state.working) look_for_events(self);
        return promise;
      },
      [=](const LookForBulkEvents&) { look_for_events(self); },
  };
}
}  // namespace settled
