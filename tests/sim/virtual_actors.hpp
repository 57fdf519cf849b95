// Runs actors without threads and without a real clock. It uses CAF's test scheduler, chooses which actor
// runs next, and moves the time itself. The same seed gives the same run, message by message.
//
// Spawn actors without caf::detached here: a detached actor would run on a thread of its own.
#pragma once
#include "domain/clock.hpp"
#include "messages/actors.hpp"
#include "messages/transport/local.hpp"
#include "tests/sim/chance.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/scheduler/test_coordinator.hpp>
#include <caf/scoped_actor.hpp>

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace settled::tests {

enum class Order : std::uint8_t { arrival, chance };

class VirtualActors {
 public:
  explicit VirtualActors(Order order = Order::arrival, std::uint64_t seed = 1);
  ~VirtualActors();  // kills all actors that still live
  VirtualActors(const VirtualActors&) = delete;
  VirtualActors& operator=(const VirtualActors&) = delete;

  caf::actor_system& system() { return *system_; }
  Chance& chance() { return chance_; }

  /// Microseconds that never go back.
  Micros now() const;
  Clock steady() const {
    return [this] { return now(); };
  }
  /// The wall clock. It begins at noon of 2026-11-20, UTC, and a test may set it.
  Clock wall() const {
    return [this] { return now() + wall_offset_; };
  }
  void set_wall(std::chrono::microseconds ahead) { wall_offset_ = wall_right + ahead.count(); }
  Ids ids();

  /// For events outside the actors: calls `what` after `delay`.
  void after(std::chrono::microseconds delay, std::function<void()> what);

  /// Handles one message of one actor. Returns false if there is none.
  bool step();
  bool idle() const { return !scheduler_->has_job(); }
  /// Moves the time to the next event or time limit. Returns false if there is none.
  bool wait();
  /// Handles everything that happens within this time, in order.
  void advance(std::chrono::microseconds time);
  /// Handles messages until there are none. The time does not move.
  void settle();

  /// Runs code that blocks until an actor answers it. Each message that it sends is handled at once.
  /// REQUIRES: no message waits.
  void run_blocking(const std::function<void()>& work);
  /// Runs each turn of this actor in that way. The program spawns such an actor detached.
  /// REQUIRES: it gets a message only while no other message waits.
  void note_blocking(caf::actor_id who) { blocking_.insert(who); }

  template <class Handle>
  void kill(const Handle& who) {
    end_actor(caf::actor_cast<caf::strong_actor_ptr>(who), caf::exit_reason::kill);
  }
  /// This actor gets no turn during this time, even if messages wait for it.
  void pause(const caf::strong_actor_ptr& who, std::chrono::microseconds time);
  /// Kills all actors except those with these names. No other actor runs in between.
  void kill_all_but(std::vector<std::string> names);
  /// The living actors with this name, oldest first.
  std::vector<caf::strong_actor_ptr> living(const std::string& name);
  static bool alive(const caf::strong_actor_ptr& who);

  /// Called with each message before it is handled. This is slow, so use it only to examine a run.
  std::function<void(const std::string&)> trace;
  std::size_t steps() const { return steps_; }

  /// Sends a request, and runs the actors until the answer is there. Moves the time only if nothing else can
  /// happen. Throws an error that is the answer.
  template <class Answer, class Handle, class Request>
  Answer ask(const Handle& whom, Request request);

 private:
  struct Config : caf::actor_system_config {
    Config();
  };
  void run(std::size_t job);
  void settle_after_next_send();
  std::size_t next_job();
  bool paused(const caf::resumable* job) const;
  void note(caf::resumable* job);
  void end_actor(const caf::strong_actor_ptr& who, caf::exit_reason how);
  void run_out(const caf::strong_actor_ptr& who);
  std::vector<caf::strong_actor_ptr> living_but(const std::vector<std::string>& names);
  void trace_next(caf::resumable* job);
  Micros next_due() const;
  static constexpr std::int64_t wall_right = 1795175000'000'000;
  void go_to(Micros when);

  Config config_;
  std::unique_ptr<caf::actor_system> system_;
  caf::scheduler::test_coordinator* scheduler_;
  Order order_;
  Chance chance_;
  std::int64_t wall_offset_ = wall_right;
  std::multimap<Micros, std::function<void()>> world_;
  std::map<caf::actor_id, caf::actor_addr> known_;
  std::set<caf::actor_id> paused_, blocking_;
  std::size_t steps_ = 0;
  std::uint64_t ids_ = 0;
};

template <class Answer, class Handle, class Request>
Answer VirtualActors::ask(const Handle& whom, Request request) {
  caf::scoped_actor asker{*system_};
  auto pending = asker->request(whom, caf::infinite, std::move(request));
  auto& mailbox = asker.ptr()->mailbox();
  while (mailbox.empty())
    if (!step() && !wait()) throw std::logic_error("nobody will ever answer");
  Answer result;
  std::string failure;
  pending.receive([&](Answer& answer) { result = std::move(answer); },
                  [&](const caf::error& why) { failure = system_->render(why); });
  if (!failure.empty()) throw std::runtime_error(failure);
  return result;
}

}  // namespace settled::tests
