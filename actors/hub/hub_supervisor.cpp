#include "actors/hub/hub_supervisor.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <utility>

namespace settled {
namespace {
using HubSupervisorSelf = HubSupervisorWithTimers::stateful_pointer<HubSupervisorState>;
constexpr int cases_at_once = 200;

const HubSettlementActor& actor_of(HubSupervisorSelf self, std::int64_t id) {
  auto& actor = self->state.actors[id];
  if (actor) return actor;
  self->state.parked.erase(id);
  actor = self->spawn(hub_settlement, self->state.settings.context, id);
  self->monitor(actor);
  return actor;
}

/// Starts the settlements that were open when the last process or the last supervisor ended.
void take_up(HubSupervisorSelf self, std::int64_t before) {
  self->request(self->state.settings.context->books, caf::infinite,
                ListHubCases{.only_open = true, .before = before, .limit = cases_at_once})
      .then(
          [=](const HubCasesFound& found) {
            for (const HubCase& one : found.cases) actor_of(self, one.id);
            if (found.next != 0) take_up(self, found.next);
          },
          [=](const caf::error& why) { self->quit(why); });
}

void ended(HubSupervisorSelf self, const caf::down_msg& down) {
  auto& state = self->state;
  const auto at = std::find_if(state.actors.begin(), state.actors.end(),
                               [&](const auto& one) { return one.second.address() == down.source; });
  if (at == state.actors.end()) return;
  const auto id = at->first;
  state.actors.erase(at);
  // Without an error, the hub has no such settlement.
  if (!down.reason || down.reason == caf::exit_reason::normal) return;
  const auto pause = state.failures[id].add(state.settings.restarts, self->clock().now());
  state.settings.on_failure(id, self->system().render(down.reason), !pause);
  if (pause) return self->delayed_send(self, *pause, StartHubCase{id});
  state.failures.erase(id);
  state.parked.insert(id);
}

void look(HubSupervisorSelf self) {
  // The actor of a settlement may have ended between its write and its message to the recorder.
  self->send(self->state.settings.context->recorder, RecordHubEvents{});
  self->state.settings.context->hub->list_new(
      [me = HubSupervisorWithTimers{self}](HubList list) { caf::anon_send(me, HubListed{std::move(list)}); });
}

void listed(HubSupervisorSelf self, const HubList& list) {
  auto& state = self->state;
  const bool answers = list.trouble.empty();
  if (answers)
    state.silent_since = 0;
  else if (state.silent_since == 0)
    state.silent_since = state.settings.context->clock();
  state.heard = true;
  state.trouble = list.trouble;
  state.settings.on_reachable(answers);
  for (const auto id : list.ids)
    if (!state.parked.contains(id)) actor_of(self, id);
  self->delayed_send(self, state.settings.look_every, LookAtHub{});
}

HealthReport health_of(const HubSupervisorState& state) {
  const std::string detail =
      !state.heard ? "not asked yet"
      : state.silent_since == 0
          ? "answers"
          : "does not answer since " + clock_time(state.silent_since) + ": " + state.trouble;
  HealthReport report;
  report.items.push_back({"hub", state.silent_since == 0, detail});
  return report;
}
}  // namespace

HubSupervisorState::~HubSupervisorState() {
  for (const auto& [id, actor] : actors) caf::anon_send_exit(actor, caf::exit_reason::user_shutdown);
}

HubSupervisorWithTimers::behavior_type hub_supervisor(HubSupervisorSelf self,
                                                      HubSupervisorSettings settings) {
  self->state.settings = std::move(settings);
  self->set_down_handler([=](const caf::down_msg& down) { ended(self, down); });
  take_up(self, 0);
  look(self);
  return {
      [=](SubmitHubNotice& submitted) -> caf::result<HubNoticeAnswered> {
        const auto& actor = actor_of(self, submitted.notice.settlement);
        return self->delegate(actor, std::move(submitted));
      },
      [=](const ReadHubCase& question) -> caf::result<HubCasesFound> {
        return self->delegate(actor_of(self, question.settlement), question);
      },
      [=](const ListHubCases& question) -> caf::result<HubCasesFound> {
        auto promise = self->make_response_promise<HubCasesFound>();
        self->request(self->state.settings.context->books, caf::infinite, question)
            .then(
                [=](HubCasesFound& found) mutable {
                  found.policy = self->state.settings.context->policy;
                  promise.deliver(std::move(found));
                },
                [=](caf::error& why) mutable { promise.deliver(std::move(why)); });
        return promise;
      },
      [=](const ReadHealth&) { return health_of(self->state); },
      [=](const KillOneChild&) {
        if (!self->state.actors.empty())
          self->send_exit(self->state.actors.begin()->second, caf::exit_reason::kill);
      },
      [=](const LookAtHub&) { look(self); },
      [=](const HubListed& found) { listed(self, found.list); },
      [=](const StartHubCase& one) { actor_of(self, one.settlement); },
  };
}
}  // namespace settled
