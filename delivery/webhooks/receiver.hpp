// The calls to one receiver of webhooks. Each answer starts the next call, so the database is not in between.
#pragma once
#include "connectors/http_client.hpp"
#include "domain/refusal.hpp"
#include "domain/webhooks/webhook.hpp"

#include <atomic>
#include <deque>
#include <mutex>

namespace settled {

/// `only_public`: the rules of production hold.
std::optional<Refusal> check_receiver_url(const std::string& url, bool only_public);

/// What all receivers share. It ends their calls when it goes.
struct ReceiverLine {
  ReceiverLine(bool only_public, Clock wall);

  const Clock clock;
  std::atomic<int> calls{0};
  HttpClient http;
};

/// Thread-safe.
class WebhookReceiver : public std::enable_shared_from_this<WebhookReceiver> {
 public:
  explicit WebhookReceiver(ReceiverLine& line) : line_(line) {}

  struct Address {
    std::string url;
    std::vector<std::string> secrets, former_secrets;  // one for each key of the house
    Micros former_ends_at = 0;
  };
  /// Forgets its failures.
  void set(Address address);

  struct Delivery {
    WebhookDelivery delivery;
    std::string body;
  };
  void send(std::vector<Delivery> calls);
  /// No further call begins. REQUIRES: it is called before the line goes.
  void close();

  struct Progress {
    std::vector<WebhookDelivery> tried;   // since the last look
    std::vector<std::int64_t> under_way;  // the numbers of all others
    int failures = 0;                     // in a row
    Micros not_before = 0;                // by its Retry-After
  };
  Progress look();

  /// After so many failures in a row the receiver is down. The letters that wait are dropped, and stay due in
  /// the store.
  static constexpr int failures_max = 5;

 private:
  // REQUIRES: the caller holds the lock.
  void begin_calls();
  HttpRequest request_for(Delivery& call, Micros now) const;

  void answered(WebhookDelivery delivery, Micros began_at, const HttpResponse& answer);

  static constexpr std::size_t at_once_min = 2, at_once_max = 32;

  ReceiverLine& line_;
  // Answers come on the thread of the HTTP client, which is no actor.
  std::mutex mutex_;
  Address address_;
  std::deque<Delivery> waiting_;
  std::vector<std::int64_t> calling_;
  std::size_t at_once_ = at_once_min;  // grows with each success
  Progress progress_;
};
}  // namespace settled
