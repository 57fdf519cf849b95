// How the connectors are doing. They, their circuit breakers and the bank watch report from their threads.
// The intake and the ledger writer ask for each payment, and choose its way by it.
#pragma once
#include "domain/rails/breaker.hpp"
#include "domain/wallets/payment_route.hpp"

#include <chrono>
#include <deque>
#include <functional>
#include <mutex>
#include <string>
#include <vector>

namespace settled {

class ConnectorHealth {
 public:
  /// `held`: whether people hold this connector.
  explicit ConnectorHealth(std::function<bool(const std::string& connector)> held) : held_(std::move(held)) {}

  /// What a connector offers to wallets from now on. Without operators: nothing.
  void offer(WalletRail rail);
  /// Only payments can show that an operator works again. So while its breaker is HALF_OPEN, it counts as
  /// working for one question a second.
  void breaker(const std::string& connector, BreakerState state);
  /// A send was answered, or it was not.
  void sent(const std::string& connector, bool clear_answer, std::chrono::milliseconds took);
  /// Its last health check was answered, and the bank lets us in.
  void reached(const std::string& connector, bool is);

  BreakerState breaker_of(const std::string& connector);
  /// The connectors whose breakers are not closed.
  std::vector<std::string> open_breakers();
  bool works(const std::string& connector);
  /// Those that reach wallets.
  std::vector<WalletRail> now();

 private:
  /// Of the last sends. Old ones say nothing about today.
  static constexpr std::size_t remembered = 200;
  struct Entry {
    WalletRail rail;
    BreakerState breaker = BreakerState::CLOSED;
    bool reached = true;
    std::chrono::steady_clock::time_point tried{}, last_send{};
    std::deque<std::pair<bool, int>> sends;  // clear answer, milliseconds
  };
  // REQUIRES: the caller holds the lock.
  Entry& entry_of(const std::string& connector);
  bool works(Entry& entry);

  std::function<bool(const std::string&)> held_;
  // The ledger writer reads it while it decides, and cannot wait for an answer.
  std::mutex mutex_;
  std::vector<Entry> entries_;
};

}  // namespace settled
