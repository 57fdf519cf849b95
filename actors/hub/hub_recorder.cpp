#include "actors/hub/hub_recorder.hpp"

#include <utility>

namespace settled {
namespace {
using HubRecorderSelf = HubRecorderWithTimer::stateful_pointer<HubRecorderState>;

void look_for_hub_events(HubRecorderSelf self);

auto retry_later(HubRecorderSelf self) {
  return [self](const caf::error&) {
    self->delayed_send(self, self->state.settings.retry_after, RetryHubEvents{});
  };
}

/// One after the other, so that the chain has them in their order.
void append_hub_events(HubRecorderSelf self, const HubEventsFound& found, std::size_t next) {
  if (next == found.events.size()) return look_for_hub_events(self);
  self->request(self->state.settings.ledger, caf::infinite, found.events[next].note)
      .then(
          [=](const EventNoted&) {
            const auto& [settlement, note] = found.events[next];
            self->state.settings.on_event(note.kind, settlement, note.payload);
            append_hub_events(self, found, next + 1);
          },
          retry_later(self));
}

void look_for_hub_events(HubRecorderSelf self) {
  self->state.working = true;
  self->state.asked_again = false;
  self->request(self->state.settings.books, caf::infinite, ReadHubEvents{})
      .then(
          [=](const HubEventsFound& found) {
            self->state.working = !found.events.empty() || self->state.asked_again;
            if (self->state.working) append_hub_events(self, found, 0);
          },
          retry_later(self));
}
}  // namespace

HubRecorderWithTimer::behavior_type hub_recorder(HubRecorderSelf self, HubRecorderSettings settings) {
  self->state.settings = std::move(settings);
  look_for_hub_events(self);
  return {
      [=](const RecordHubEvents&) {
        self->state.asked_again = true;
        if (!self->state.working) look_for_hub_events(self);
      },
      [=](const RetryHubEvents&) { look_for_hub_events(self); },
  };
}
}  // namespace settled
