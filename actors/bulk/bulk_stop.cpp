#include "actors/bulk/bulk_stop.hpp"

#include <algorithm>
#include <utility>

namespace settled {
namespace {
using StopSelf = BulkStopActor::stateful_pointer<BulkStopState>;

void answer_the_desk(BulkStopState& state) {
  state.decided = true;
  for (auto& one : std::exchange(state.waiting, {})) one.deliver(BulkCancelled{});
}

void end_round(StopSelf self) {
  auto& state = self->state;
  if (state.complete) answer_the_desk(state);
  state.pause = std::clamp(2 * state.pause, state.settings.look_every, state.settings.look_every_max);
  self->delayed_send(self, state.pause, CancelBulkRows{});
}

/// All at once, so that few commits take them and few payments leave meanwhile.
void cancel_all(StopSelf self, const OpenBulkPayments& open) {
  auto& state = self->state;
  state.complete = !open.more_may_come;
  state.unanswered = open.payments.size();
  if (open.payments.empty()) return end_round(self);
  const auto answered = [self](bool by_the_ledger) {
    self->state.complete = self->state.complete && by_the_ledger;
    if (--self->state.unanswered == 0) end_round(self);
  };
  const auto reason = "stop " + state.job.text();
  for (const SettlementId id : open.payments)
    self->request(
            state.settings.intake, state.settings.answer_max,
            CancelSettlement{.caller = open.stopped_by, .id = id, .reason = reason, .with_its_file = true})
        .then([=](const ActionAnswered&) { answered(true); }, [=](const caf::error&) { answered(false); });
}

void begin_round(StopSelf self) {
  self->request(self->state.settings.store, caf::infinite, ReadOpenBulkPayments{self->state.job})
      .then(
          [self](const OpenBulkPayments& open) {
            if (open.more_may_come || !open.payments.empty()) return cancel_all(self, open);
            answer_the_desk(self->state);
            self->quit();
          },
          [self](const caf::error&) {
            self->state.complete = false;
            end_round(self);
          });
}
}  // namespace

BulkStopActor::behavior_type bulk_stop(StopSelf self, BulkJobSettings settings, BulkId job) {
  self->state.settings = std::move(settings);
  self->state.job = job;
  begin_round(self);
  return {
      [=](const AwaitBulkCancels&) -> caf::result<BulkCancelled> {
        if (self->state.decided) return BulkCancelled{};
        return self->state.waiting.emplace_back(self->make_response_promise<BulkCancelled>());
      },
      [=](const CancelBulkRows&) { begin_round(self); },
  };
}
}  // namespace settled
