// What the clients of a drill know. Each order is noted before its call, and each answer after it. A call
// without an answer is no failure, because its outcome is open. The judge reads it in memory. People can read
// it as JSON lines in history.jsonl.
#pragma once
#include "storage/check/verify.hpp"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <deque>
#include <filesystem>
#include <map>
#include <mutex>
#include <string>
#include <vector>

namespace settled::drill {

struct Order {
  enum class Kind : std::uint8_t {
    good,     // answered with 202, whatever its outcome
    inside,   // a transfer between wallets, or its refund: 201, and settled
    bad,      // refused for its form; never recorded
    other,    // another order with a used key: 409, and nothing changes
    funding,  // money for the account with too little: 201
  };
  Kind kind = Kind::good;
  int round = 0;
  std::string key;
  std::string path = "/api/v1/settlements", body;  // as sent in a call of its own
  std::string from, to, currency, amount;
  std::int64_t minor = 0;
  bool collects = false;  // the money is collected at `from` first, and then paid to `to`
  // The first definite answer to the client.
  int tries = 0, answers = 0, status = 0;
  std::string id, receipt;  // set_…, and the whole answer, byte for byte
  bool refused = false;     // the receipt says that it failed

  /// True if it must be in the books once it was answered.
  bool recorded() const { return kind == Kind::good || kind == Kind::inside; }
};

class History {
 public:
  explicit History(const std::filesystem::path& file);
  ~History();
  History(const History&) = delete;
  History& operator=(const History&) = delete;

  Order& add(Order order);
  /// Call before each request.
  void intend(Order& order);
  /// Call after each request. Status 0 means no answer. If a later answer differs from the first one, that is
  /// a finding.
  void told(Order& order, int status, const std::string& id, const std::string& receipt, bool refused);
  void note(const std::string& text);

  /// True after a definite answer: 202, 201 or a refusal.
  bool answered(const Order& order) const;
  /// The number of definite answers, with those to repeated requests.
  std::int64_t answers() const { return answers_; }
  /// Starts to measure how long no order makes progress.
  void start_clock();
  std::chrono::milliseconds silence() const;
  void progress();
  std::chrono::milliseconds longest_silence() const { return std::chrono::milliseconds(longest_ms_); }

  std::vector<Finding> take_findings();
  std::deque<Order>& orders() { return orders_; }
  const std::deque<Order>& orders() const { return orders_; }
  std::vector<std::string> acknowledged() const;
  std::int64_t resends() const { return resends_; }

 private:
  using Clock = std::chrono::steady_clock;
  void write(const std::string& line);

  std::FILE* file_ = nullptr;
  const Clock::time_point began_ = Clock::now();
  mutable std::mutex mutex_;
  std::deque<Order> orders_;  // a deque, because clients hold references to its orders
  std::vector<Finding> findings_;
  std::map<std::string, std::string> key_of_id_;
  std::atomic<std::int64_t> answers_{0}, resends_{0};
  std::atomic<std::int64_t> last_progress_ms_{0}, longest_ms_{0};
};

}  // namespace settled::drill
