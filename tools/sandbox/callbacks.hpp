// Tells clients of the end of a payment, as operators of wallets do: once, without a signature, and without a
// second try. Fault scripts for the operation CALLBACK lose, delay and double these messages.
#pragma once
#include "tools/sandbox/fault_script.hpp"

#include <chrono>
#include <condition_variable>
#include <map>
#include <mutex>
#include <string>
#include <thread>

namespace settled::sandbox {

class Callbacks {
 public:
  /// REQUIRES: `faults` lives longer.
  explicit Callbacks(FaultBook& faults);
  /// Drops what was not sent yet.
  ~Callbacks();
  /// POSTs the body soon. `operator_code` is compared with the fault scripts. Only addresses of this machine
  /// are called.
  void add(const std::string& operator_code, std::string url, std::string body);

 private:
  using Clock = std::chrono::steady_clock;
  struct Message {
    std::string url, body;
  };
  void send_all();

  FaultBook& faults_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::multimap<Clock::time_point, Message> due_;
  bool stopping_ = false;
  std::thread sender_;
};

}  // namespace settled::sandbox
