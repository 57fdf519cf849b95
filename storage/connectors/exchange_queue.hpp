// The calls that wait for the log of exchanges. The threads of HTTP clients add to it, and never wait for the
// database.
#pragma once
#include "domain/rails/exchange.hpp"

#include <memory>
#include <mutex>
#include <utility>

namespace settled {

class ExchangeQueue {
 public:
  /// Its bodies are not redacted yet.
  struct Entry {
    BankExchange exchange;
    std::shared_ptr<const std::vector<std::string>> secrets;
  };

  /// False: the queue is full, and the call is not logged.
  bool add(Entry entry) {
    const std::lock_guard lock(mutex_);
    if (bytes_ > bytes_max) return false;
    bytes_ += sizeof entry + entry.exchange.request.size() + entry.exchange.response.size();
    entries_.push_back(std::move(entry));
    return true;
  }

  std::vector<Entry> take() {
    const std::lock_guard lock(mutex_);
    bytes_ = 0;
    return std::exchange(entries_, {});
  }

 private:
  static constexpr std::size_t bytes_max = 32U << 20U;
  // A mailbox has no limit, and the database may be away for long.
  std::mutex mutex_;
  std::vector<Entry> entries_;
  std::size_t bytes_ = 0;
};
}  // namespace settled
