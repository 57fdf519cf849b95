#include "actors/bulk_desk.hpp"

#include "text/catalogue_bulk.hpp"

#include <caf/send.hpp>

#include <algorithm>

namespace settled {
namespace {
using BulkDeskSelf = BulkDeskWithTimers::stateful_pointer<BulkDeskState>;
constexpr std::chrono::seconds keep_followers_every{10};

/// Adds what only the desk knows.
void complete(BulkDeskSelf self, BulkFound& found) {
  if (found.found) found.found->alone_max = self->state.settings.alone_max(found.found->job.currency);
}

void tell_followers(BulkDeskSelf self, const BulkView& now) {
  std::erase_if(self->state.followers, [&](const FollowBulk& follower) {
    return follower.job == now.job.id && !follower.tell(&now);
  });
}

using Promise = caf::typed_response_promise<BulkFound>;
using Then = std::function<void(const BulkView&)>;

/// Passes a request on, and completes the answer.
template <class Handle, class Question>
void pass_on(BulkDeskSelf self, Promise promise, const Handle& to, const Question& question,
             const Then& then = {}) {
  self->request(to, caf::infinite, question)
      .then(
          [=](BulkFound& found) mutable {
            complete(self, found);
            if (found.found && then) then(*found.found);
            promise.deliver(std::move(found));
          },
          [=](caf::error& why) mutable {
            // The store may have recorded an approval or a resume, although its answer is lost.
            if constexpr (std::is_same_v<Question, ChangeBulk>) self->send(self, TakeUpBulks{});
            promise.deliver(std::move(why));
          });
}

/// Gives a file, or the failed rows of a job, to an actor of its own.
template <class Question>
caf::result<BulkFound> read_file(BulkDeskSelf self, const Question& question) {
  auto& state = self->state;
  if (state.readers.size() >= state.settings.files_max)
    return BulkFound{.found = {},
                     .refusals = {{Errc::overloaded, "", say_bulk("bulk_too_many", state.readers.size())}}};
  const auto reader = self->spawn<caf::detached>(bulk_reader, state.settings.reader);
  self->monitor(reader);
  state.readers.insert(reader.address());
  auto promise = self->make_response_promise<BulkFound>();
  pass_on(self, promise, reader, question);
  return promise;
}

void start(BulkDeskSelf self, BulkId id) {
  auto& state = self->state;
  const auto job = self->spawn(bulk_job, state.settings.job, caf::actor_cast<BulkDeskActor>(self), id);
  self->monitor(job);
  state.jobs.emplace(id, job);
}

void take_up(BulkDeskSelf self, const TakeUpBulks& wish) {
  self->request(self->state.settings.store, caf::infinite,
                ReadRunningBulks{wish.at_start, wish.at_start && self->state.settings.quarantined(),
                                 self->state.settings.job.process_start})
      .then(
          [self](const BulkPage& running) {
            for (const BulkView& one : running.jobs)
              if (!self->state.jobs.contains(one.job.id)) start(self, one.job.id);
          },
          [=](const caf::error&) { self->delayed_send(self, self->state.settings.restart_after, wish); });
}

void end_actor(BulkDeskSelf self, BulkId id) {
  const auto job = self->state.jobs.find(id);
  if (job != self->state.jobs.end()) self->send(job->second, EndBulkJob{});
}

/// An actor that runs, or that has none, follows what the store has recorded.
void carry_out(BulkDeskSelf self, const BulkView& now) {
  tell_followers(self, now);
  if (now.job.state == BulkState::APPROVED || now.job.state == BulkState::RUNNING) {
    self->state.failures.erase(now.job.id);
    take_up(self, {});
  } else {
    end_actor(self, now.job.id);
  }
}

caf::result<BulkFound> change(BulkDeskSelf self, const ChangeBulk& wish) {
  const auto& store = self->state.settings.store;
  const Then then = [self](const BulkView& now) { carry_out(self, now); };
  auto promise = self->make_response_promise<BulkFound>();
  if (wish.step != BulkStep::approve) {
    pass_on(self, promise, store, wish, then);
    return promise;
  }
  // The limit for one person depends on the currency of the file.
  self->request(store, caf::infinite, ReadBulk{wish.job})
      .then(
          [=](BulkFound& found) mutable {
            ChangeBulk approval = wish;
            if (found.found) approval.alone_max = self->state.settings.alone_max(found.found->job.currency);
            pass_on(self, promise, self->state.settings.store, approval, then);
          },
          [=](caf::error& why) mutable { promise.deliver(std::move(why)); });
  return promise;
}

void actor_ended(BulkDeskSelf self, const caf::down_msg& down) {
  auto& state = self->state;
  if (state.readers.erase(down.source) > 0) return;
  const auto job = std::find_if(state.jobs.begin(), state.jobs.end(),
                                [&](const auto& one) { return one.second.address() == down.source; });
  if (job == state.jobs.end()) return;
  const BulkId id = job->first;
  state.jobs.erase(job);
  // It may have been resumed while its actor was ending.
  if (!down.reason || down.reason == caf::exit_reason::normal) return take_up(self, {});
  const auto why = self->system().render(down.reason);
  state.settings.on_failure(id, why);
  if (++state.failures[id] <= state.settings.restarts_max)
    return self->delayed_send(self, state.settings.restart_after, TakeUpBulks{});
  state.failures.erase(id);
  self->request(
          state.settings.store, caf::infinite,
          ChangeBulk{
              .job = id, .step = BulkStep::pause, .caller = {}, .note = say_bulk("bulk_actor_failed", why)})
      .then(
          [self](const BulkFound& paused) {
            if (paused.found) tell_followers(self, *paused.found);
          },
          [self](const caf::error&) { self->delayed_send(self, std::chrono::seconds(10), TakeUpBulks{}); });
}

void follow(BulkDeskSelf self, const FollowBulk& wish) {
  self->request(self->state.settings.answers, caf::infinite, ReadBulk{wish.job})
      .then(
          [=](BulkFound& now) {
            complete(self, now);
            if (now.found && wish.tell(&*now.found)) self->state.followers.push_back(wish);
          },
          [](const caf::error&) {});
}
}  // namespace

BulkDeskState::~BulkDeskState() {
  for (const auto& [id, job] : jobs) caf::anon_send_exit(job, caf::exit_reason::user_shutdown);
}

BulkDeskWithTimers::behavior_type bulk_desk(BulkDeskSelf self, BulkDeskSettings settings) {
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
        pass_on(self, promise, self->state.settings.answers, q);
        return promise;
      },
      [=](const ListBulks& q) { return self->delegate(self->state.settings.answers, q); },
      [=](const ReadBulkItems& q) { return self->delegate(self->state.settings.answers, q); },
      [=](const FollowBulk& q) { follow(self, q); },
      [=](const BulkMoved& moved) {
        BulkFound now{.found = moved.now, .refusals = {}};
        complete(self, now);
        tell_followers(self, *now.found);
      },
      [=](const TakeUpBulks& wish) { take_up(self, wish); },
      [=](const KeepFollowers&) {
        std::erase_if(self->state.followers, [](const FollowBulk& one) { return !one.tell(nullptr); });
        self->delayed_send(self, keep_followers_every, KeepFollowers{});
      },
  };
}
}  // namespace settled
