// Sends rows in batches over a few connections, and follows the orders until they are final.
//
// Each order has its own key, made of its content. So a batch whose answer was lost can be sent again until
// there is a definite answer, even if the server is killed in the meantime.
#pragma once
#include "apps/settlectl/client/api_client.hpp"
#include "apps/settlectl/money/order_file.hpp"
#include "apps/settlectl/terminal.hpp"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <deque>
#include <map>
#include <mutex>
#include <optional>
#include <vector>

namespace settled::ctl {

struct SettleSettings {
  std::size_t batch = 200;  // the server takes 1,000
  std::size_t connections = 4;
  bool wait = true;  // follow the orders until they are final
};

class SettleRun {
 public:
  SettleRun(const Context& context, const SettleSettings& settings, std::vector<Row>& rows);
  /// Returns when every row is settled (without `wait`: sent), when nothing has changed for the context's
  /// time limit, or after stop(). Throws Stop if the server cannot be reached at the beginning.
  void run();
  /// May be called from a signal handler.
  void stop() { stopped_ = true; }
  /// Why the run ended early: the API key was refused, or settlectl has an error. Empty after a time-out or
  /// stop().
  const std::optional<Stop>& refused() const { return refused_; }

 private:
  using Batch = std::vector<std::size_t>;  // indices of rows
  using Clock = std::chrono::steady_clock;
  void guarded(void (SettleRun::*work)());
  void send_batches();
  /// An order that is sent again goes alone. Its answer gets the form of a batch's.
  Answer post(ApiClient& client, const Batch& batch) const;
  /// False: send the same batch again later.
  bool take_answer(const Batch& batch, const Answer& answer, const std::string& url);
  bool take_results(const Batch& batch, const std::string& body);
  void requeue(Batch batch);
  void refuse(std::size_t row, const std::string& body, int status);
  void follow();
  void ask_list(ApiClient& client, std::map<std::string, std::size_t>& open);
  void ask_each(ApiClient& client, const std::map<std::string, std::size_t>& open, std::size_t at_most);
  bool sending() const;  // REQUIRES: the caller holds the lock
  bool stuck() const;
  void progress(bool last);

  const Context& context_;
  const SettleSettings settings_;
  std::vector<Row>& rows_;
  Progress progress_;

  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<Batch> to_send_;
  std::size_t in_flight_ = 0;
  std::map<std::string, std::size_t> open_;  // id → row: accepted and not final
  std::string last_asked_;                   // used only by follow()
  Clock::time_point moved_ = Clock::now();   // when a row last changed
  std::optional<Stop> refused_;
  std::atomic<bool> stopped_{false};
};

}  // namespace settled::ctl
