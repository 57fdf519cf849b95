#include "actors/bulk/bulk_supervisor.hpp"

#include "actors/bulk/bulk_trial.hpp"
#include "text/catalogue/bulk.hpp"

#include <caf/send.hpp>

#include <algorithm>

namespace settled {
namespace {
using BulkSupervisorSelf = BulkSupervisorWithTimers::stateful_pointer<BulkSupervisorState>;
constexpr std::chrono::seconds keep_followers_every{10};

/// Adds what only the supervisor knows.
void complete(BulkSupervisorSelf self, BulkFound& found) {
  if (found.found) found.found->alone_max = self->state.settings.alone_max(found.found->job.currency);
}

void tell_followers(BulkSupervisorSelf self, const BulkView& now) {
  std::erase_if(self->state.followers, [&](const FollowBulk& follower) {
    return follower.job == now.job.id && !follower.tell(&now);
  });
}

using Promise = caf::typed_response_promise<BulkFound>;
using Then = std::function<void()>;

void show_job(BulkSupervisorSelf self, Promise promise, const ReadBulk& question) {
  self->request(self->state.settings.answers, caf::infinite, question)
      .then(
          [=](BulkFound& found) mutable {
            complete(self, found);
            promise.deliver(std::move(found));
          },
          [=](caf::error& why) mutable { promise.deliver(std::move(why)); });
}

/// Has the stored events put into the hash chain. `then` is called also if that takes too long.
void record_events(
    BulkSupervisorSelf self, const Then& then = [] {}) {
  const auto& settings = self->state.settings;
  if (!settings.recorder) return then();
  self->request(settings.recorder, settings.follow_up_max, RecordBulkEvents{})
      .then([=](const EventNoted&) { then(); }, [=](const caf::error&) { then(); });
}

void answer_when_recorded(BulkSupervisorSelf self, Promise promise, BulkFound found) {
  complete(self, found);
  record_events(self, [=]() mutable { promise.deliver(found); });
}

/// The store may have recorded a change, although its answer is lost.
auto answer_lost(BulkSupervisorSelf self, Promise promise) {
  return [=](caf::error& why) mutable {
    self->send(self, TakeUpBulks{});
    promise.deliver(std::move(why));
  };
}

BulkReaderActor start_reader(BulkSupervisorSelf self, BulkId id) {
  auto reader = self->spawn<caf::detached>(bulk_reader, self->state.settings.reader, id);
  self->monitor(reader);
  self->state.readers.emplace(id, reader);
  return reader;
}

/// The file is stored, and its reader may have ended before the last row.
void check_on(BulkSupervisorSelf self, BulkId id) {
  auto& state = self->state;
  if (state.readers.contains(id)) return;
  if (state.readers.size() >= state.settings.files_max)
    state.files_wait = true;
  else  // the end of the reader tells the outcome
    self->request(start_reader(self, id), caf::infinite, CheckAgain{})
        .then([](const BulkFound&) {}, [](const caf::error&) {});
}

/// Gives a file, or the failed rows of a job, to an actor of its own.
template <class Question>
caf::result<BulkFound> read_file(BulkSupervisorSelf self, const Question& question) {
  auto& state = self->state;
  if (state.readers.size() >= state.settings.files_max)
    return BulkFound{.found = {},
                     .refusals = {{Errc::overloaded, "", say_bulk("bulk_too_many", state.readers.size())}}};
  auto promise = self->make_response_promise<BulkFound>();
  self->request(start_reader(self, {state.settings.reader.ids()}), caf::infinite, question)
      .then([=](BulkFound& found) { answer_when_recorded(self, promise, std::move(found)); },
            answer_lost(self, promise));
  return promise;
}

void start(BulkSupervisorSelf self, BulkId id) {
  auto& state = self->state;
  const auto job = self->spawn(bulk_job, state.settings.job, caf::actor_cast<BulkSupervisorActor>(self), id);
  self->monitor(job);
  state.jobs.emplace(id, job);
}

BulkStopActor stop_actor_of(BulkSupervisorSelf self, BulkId id) {
  auto& stop = self->state.stops[id];
  if (!stop) {
    stop = self->spawn(bulk_stop, self->state.settings.job, id);
    self->monitor(stop);
  }
  return stop;
}

void take_up(BulkSupervisorSelf self, const TakeUpBulks& request) {
  self->request(
          self->state.settings.store, caf::infinite,
          ReadRunningBulks{request.at_start, request.at_start && self->state.settings.quarantined(),
                           self->state.settings.job.process_start, self->state.settings.drafts_before()})
      .then(
          [=](const BulkPage& running) {
            if (request.at_start || request.hourly)
              self->delayed_send(self, std::chrono::hours(1), TakeUpBulks{.hourly = true});
            for (const BulkView& one : running.items)
              if (one.job.state == BulkState::STOPPED)
                stop_actor_of(self, one.job.id);
              else if (one.job.state == BulkState::CHECKING)
                check_on(self, one.job.id);
              else if (!self->state.jobs.contains(one.job.id))
                start(self, one.job.id);
            record_events(self);
          },
          [=](const caf::error&) { self->delayed_send(self, self->state.settings.restart_after, request); });
}

void end_actor(BulkSupervisorSelf self, BulkId id) {
  const auto job = self->state.jobs.find(id);
  if (job != self->state.jobs.end()) self->send(job->second, EndBulkJob{});
}

/// An actor that runs, or that has none, follows what the store has recorded.
void carry_out(BulkSupervisorSelf self, const BulkView& now) {
  tell_followers(self, now);
  if (now.job.state == BulkState::APPROVED || now.job.state == BulkState::RUNNING) {
    self->state.failures.erase(now.job.id);
    take_up(self, {});
  } else {
    end_actor(self, now.job.id);
  }
}

void answer_when_cancelled(BulkSupervisorSelf self, const Promise& promise, BulkId id) {
  const Then show = [=] { record_events(self, [=] { show_job(self, promise, {id}); }); };
  self->request(stop_actor_of(self, id), self->state.settings.follow_up_max, AwaitBulkCancels{})
      .then([=](const BulkCancelled&) { show(); }, [=](const caf::error&) { show(); });
}

void store_change(BulkSupervisorSelf self, const Promise& promise, const ChangeBulk& request) {
  self->request(self->state.settings.store, caf::infinite, request)
      .then(
          [=](BulkFound& found) {
            complete(self, found);
            if (found.found) carry_out(self, *found.found);
            if (found.found && request.step == BulkStep::stop)
              return answer_when_cancelled(self, promise, request.job);
            answer_when_recorded(self, promise, std::move(found));
          },
          answer_lost(self, promise));
}

/// With another policy, a row that the rules refuse since the check fails by itself.
void approve_if_whole(BulkSupervisorSelf self, Promise promise, const ChangeBulk& request,
                      const BulkJob& job) {
  if (job.state != BulkState::CHECKED || job.policy != BulkPolicy::all_or_nothing ||
      !job.is_seen_by(request.caller.participant))
    return store_change(self, promise, request);
  const auto& settings = self->state.settings;
  self->request(self->spawn(bulk_trial, BulkTrialSettings{settings.answers, settings.reader.ledger}),
                caf::infinite, TryBulk{job, request.caller.participant})
      .then(
          [=](const BulkTried& tried) mutable {
            if (!tried.refusal) return store_change(self, promise, request);
            promise.deliver(BulkFound{.found = {}, .refusals = {*tried.refusal}});
          },
          [=](caf::error& why) mutable { promise.deliver(std::move(why)); });
}

caf::result<BulkFound> change(BulkSupervisorSelf self, ChangeBulk request) {
  request.awaits_sign_off = self->state.settings.awaits_sign_off();
  auto promise = self->make_response_promise<BulkFound>();
  if (request.step != BulkStep::approve) {
    store_change(self, promise, request);
    return promise;
  }
  self->request(self->state.settings.answers, caf::infinite, ReadBulk{request.job})
      .then(
          [=](BulkFound& found) mutable {
            if (!found.found) {
              promise.deliver(std::move(found));
              return;
            }
            ChangeBulk approval = request;
            approval.alone_max = self->state.settings.alone_max(found.found->job.currency);
            approval.operators_fee = self->state.settings.operators_fee();
            approve_if_whole(self, promise, approval, found.found->job);
          },
          [=](caf::error& why) mutable { promise.deliver(std::move(why)); });
  return promise;
}

void reader_ended(BulkSupervisorSelf self, BulkId id, bool failed) {
  auto& state = self->state;
  state.readers.erase(id);
  if (std::exchange(state.files_wait, false) || failed)
    self->delayed_send(self, state.settings.restart_after, TakeUpBulks{});
  record_events(self);
  if (std::ranges::count(state.followers, id, &FollowBulk::job) == 0) return;
  self->request(state.settings.answers, caf::infinite, ReadBulk{id})
      .then(
          [=](BulkFound& now) {
            complete(self, now);
            if (now.found) tell_followers(self, *now.found);
          },
          [](const caf::error&) {});
}

void actor_ended(BulkSupervisorSelf self, const caf::down_msg& down) {
  auto& state = self->state;
  const bool failed = down.reason && down.reason != caf::exit_reason::normal;
  for (const auto& [id, reader] : state.readers)
    if (reader.address() == down.source) return reader_ended(self, id, failed);
  if (std::erase_if(state.stops, [&](const auto& one) { return one.second.address() == down.source; }) > 0) {
    if (failed) self->delayed_send(self, state.settings.restart_after, TakeUpBulks{});
    return;
  }
  const auto job = std::find_if(state.jobs.begin(), state.jobs.end(),
                                [&](const auto& one) { return one.second.address() == down.source; });
  if (job == state.jobs.end()) return;
  const BulkId id = job->first;
  state.jobs.erase(job);
  // It may have been resumed while its actor was ending.
  if (!failed) return take_up(self, {});
  const auto why = self->system().render(down.reason);
  const auto pause = state.failures[id].add(state.settings.restarts, self->clock().now());
  state.settings.on_failure(id, why, !pause);
  if (pause) return self->delayed_send(self, *pause, TakeUpBulks{});
  state.failures.erase(id);
  self->request(
          state.settings.store, caf::infinite,
          ChangeBulk{
              .job = id, .step = BulkStep::pause, .caller = {}, .note = say_bulk("bulk_actor_failed", why)})
      .then(
          [self](const BulkFound& paused) {
            if (paused.found) tell_followers(self, *paused.found);
            record_events(self);
          },
          [self](const caf::error&) { self->delayed_send(self, std::chrono::seconds(10), TakeUpBulks{}); });
}

void follow(BulkSupervisorSelf self, const FollowBulk& request) {
  self->request(self->state.settings.answers, caf::infinite, ReadBulk{request.job})
      .then(
          [=](BulkFound& now) {
            complete(self, now);
            if (now.found && request.tell(&*now.found)) self->state.followers.push_back(request);
          },
          [](const caf::error&) {});
}
}  // namespace

BulkSupervisorState::~BulkSupervisorState() {
  for (const auto& [id, job] : jobs) caf::anon_send_exit(job, caf::exit_reason::user_shutdown);
  for (const auto& [id, reader] : readers) caf::anon_send_exit(reader, caf::exit_reason::user_shutdown);
  for (const auto& [id, stop] : stops) caf::anon_send_exit(stop, caf::exit_reason::user_shutdown);
}

BulkSupervisorWithTimers::behavior_type bulk_supervisor(BulkSupervisorSelf self,
                                                        BulkSupervisorSettings settings) {
  self->state.settings = std::move(settings);
  self->set_down_handler([=](const caf::down_msg& down) { actor_ended(self, down); });
  take_up(self, {.at_start = true});
  self->delayed_send(self, keep_followers_every, KeepFollowers{});
  return {
      [=](const UploadBulk& q) { return read_file(self, q); },
      [=](const ChangeBulk& q) { return change(self, q); },
      [=](const RerunBulk& q) { return read_file(self, q); },
      [=](const ReadBulk& q) {
        auto promise = self->make_response_promise<BulkFound>();
        show_job(self, promise, q);
        return promise;
      },
      [=](const ListBulks& q) {
        const auto& stores = self->state.settings;
        return self->delegate(q.after_changes ? stores.store : stores.answers, q);
      },
      [=](const ReadBulkItems& q) { return self->delegate(self->state.settings.answers, q); },
      [=](const FollowBulk& q) { follow(self, q); },
      [=](const BulkMoved& moved) {
        BulkFound now{.found = moved.now, .refusals = {}};
        complete(self, now);
        tell_followers(self, *now.found);
      },
      [=](const TakeUpBulks& request) { take_up(self, request); },
      [=](const KillOneChild&) {
        if (!self->state.jobs.empty())
          self->send_exit(self->state.jobs.begin()->second, caf::exit_reason::kill);
      },
      [=](const KeepFollowers&) {
        std::erase_if(self->state.followers, [](const FollowBulk& one) { return !one.tell(nullptr); });
        if (const auto now = self->state.settings.records(); std::exchange(self->state.records, now) != now)
          take_up(self, {});
        self->delayed_send(self, keep_followers_every, KeepFollowers{});
      },
  };
}
}  // namespace settled
