// How the connectors to operators of wallets are doing. Connectors and circuit breakers report from their
// threads; the ledger writer asks for each payment, and chooses its way by it (domain/wallets/way.hpp).
#pragma once
#include "domain/rails/breaker.hpp"
#include "domain/wallets/way.hpp"

#include <chrono>
#include <deque>
#include <functional>
#include <mutex>
#include <string>
#include <vector>

namespace settled {

class RailBoard {
 public:
  /// `held`: whether people hold this connector.
  explicit RailBoard(std::function<bool(const std::string& connector)> held) : held_(std::move(held)) {}

  /// REQUIRES: all are added before the first question.
  void add(WalletRail rail);
  /// Only payments can show that an operator works again. So while its breaker is HALF_OPEN, it counts as
  /// working for one question a second.
  void breaker(const std::string& connector, BreakerState state);
  /// A send was answered, or it was not.
  void sent(const std::string& connector, bool clear_answer, std::chrono::milliseconds took);
  std::vector<WalletRail> now();

 private:
  /// Of the last sends. Old ones say nothing about today.
  static constexpr std::size_t remembered = 200;
  struct Entry {
    WalletRail rail;
    BreakerState breaker = BreakerState::CLOSED;
    std::chrono::steady_clock::time_point tried{}, last_send{};
    std::deque<std::pair<bool, int>> sends;  // clear answer, milliseconds
  };
  Entry* find(const std::string& connector);

  std::function<bool(const std::string&)> held_;
  std::mutex mutex_;
  std::vector<Entry> entries_;
};

}  // namespace settled
