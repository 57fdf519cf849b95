// Chooses the connections that give way. Those without a request that was let in wait here, in the order in
// which they came. May be called from every thread of the port.
#pragma once
#include <boost/intrusive/list.hpp>

#include <array>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <mutex>

namespace settled {

class WaitingRoom {
 public:
  enum class As : std::uint8_t {
    client,    // between two requests
    stranger,  // none of its requests has had a valid key
    costly,    // the same, and it has a session of TLS
    burden  // a request without a valid key whose body or long head we wait for, or whose long answer waits
  };
  /// One connection's place. REQUIRES: it has left the room before it is destroyed.
  struct Guest : boost::intrusive::list_base_hook<> {
    /// Closes the connection, unless it has a request by now. `gone` must be called in both cases.
    std::function<void()> give_way;
    std::chrono::steady_clock::time_point since;
    As as = As::stranger;
  };

  /// Before the first guest comes.
  void set_size_of_port(std::size_t connections);

  /// If there are too many of its kind, the oldest of them gives way.
  void enter(Guest& guest, As as);
  void leave(Guest& guest);

  /// Asks one connection to give way, because the port is full: the oldest stranger, unless strangers are few
  /// and new; otherwise the client that has waited longest. Returns false if all connections have a request
  /// in progress.
  bool make_room();
  /// Connections that were asked to give way and are still there.
  std::size_t going() const { return going_; }
  void gone() { --going_; }

 private:
  using Guests = boost::intrusive::list<Guest>;
  // These three need the mutex.
  Guests& guests(As as) { return guests_.at(static_cast<std::size_t>(as)); }
  void unlink(Guest& guest);
  bool has_silent(As as);
  /// Unlocks, and lets the oldest of these give way.
  void send_away(As as, std::unique_lock<std::mutex>& lock);

  std::size_t strangers_max_ = 0, burdens_max_ = 0;
  std::mutex mutex_;
  std::array<Guests, 4> guests_;
  std::atomic<std::size_t> going_{0};
};

}  // namespace settled
