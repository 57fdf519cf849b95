// A clock for CAF's actors that does not wake its thread for each time limit.
//
// CAF's own clock passes each new limit, each cancelled one and each end of an actor to its thread at once,
// through a ring of 64 places. A payment at a bank has five of these, and each woke a thread. But nearly all
// limits are cancelled long before they are due. So this clock collects them. It wakes its thread only for a
// limit that is due before the thread's next look, or when there are a thousand entries.
#pragma once
#include "messages/transport/local.hpp"

#include <caf/detail/thread_safe_actor_clock.hpp>
#include <caf/policy/work_sharing.hpp>
#include <caf/scheduler/coordinator.hpp>

#include <condition_variable>
#include <mutex>
#include <thread>
#include <vector>

namespace settled {

class ActorClock : public caf::detail::thread_safe_actor_clock {
 public:
  void set_ordinary_timeout(time_point t, caf::abstract_actor* self, caf::atom_value type,
                            std::uint64_t id) override;
  void set_request_timeout(time_point t, caf::abstract_actor* self, caf::message_id id) override;
  void set_multi_timeout(time_point t, caf::abstract_actor* self, caf::atom_value type,
                         std::uint64_t id) override;
  void cancel_ordinary_timeout(caf::abstract_actor* self, caf::atom_value type) override;
  void cancel_request_timeout(caf::abstract_actor* self, caf::message_id id) override;
  void cancel_timeouts(caf::abstract_actor* self) override;
  void schedule_message(time_point t, caf::strong_actor_ptr receiver,
                        caf::mailbox_element_ptr content) override;
  void schedule_message(time_point t, caf::group target, caf::strong_actor_ptr sender,
                        caf::message content) override;
  void cancel_all() override;

  /// Runs until end(), on a thread of its own.
  void run();
  void end();

 private:
  /// Stores an entry for the thread. Wakes the thread if the entry is due before the thread's next look.
  void lay_down(unique_event_ptr entry, time_point due = time_point::max());
  void take(unique_event_ptr entry);

  std::mutex mutex_;
  std::condition_variable early_;
  // Guarded by mutex_:
  std::vector<unique_event_ptr> laid_down_;
  time_point looks_at_ = time_point::min();  // the thread's next look; min: it is working
  bool ended_ = false;
};

/// CAF's scheduler with one queue for all workers, and with this clock.
class ActorScheduler : public caf::scheduler::coordinator<caf::policy::work_sharing> {
 public:
  using super = caf::scheduler::coordinator<caf::policy::work_sharing>;
  using super::super;
  static caf::actor_system::module* make(caf::actor_system& system, caf::detail::type_list<>) {
    return new ActorScheduler(system);  // the actor system deletes it
  }
  ActorClock& clock() noexcept override { return clock_; }

 protected:
  void start() override;
  void stop() override;

 private:
  ActorClock clock_;
  std::thread thread_;
};

}  // namespace settled
