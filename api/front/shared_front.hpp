// What REST and gRPC have in common, so that a client has one key, one rate and one place in the queue.
#pragma once
#include "api/access/rates.hpp"
#include "api/access/tokens.hpp"
#include "api/front/front_state.hpp"
#include "api/problem.hpp"

#include <atomic>

namespace settled {

/// An answered request, for metrics and the log. No secrets, no bodies.
struct RequestSeen {
  std::string_view method;
  std::string_view route;  // the pattern, "" when no route matched
  int status = 0;
  std::chrono::nanoseconds took{0};
  std::string_view request_id, trace_id, caller, peer;
  std::string_view traceparent = {};  // the header as it was sent; empty: there was none
};
using OnRequest = std::function<void(const RequestSeen&)>;

/// For all threads, once it is set up.
struct SharedFront {
  ActorRef<FrontActor> actor;
  FrontLimits limits;
  std::shared_ptr<KeyRing> keys;
  TokenRules tokens;
  Rates rates;
  std::shared_ptr<Backlog> backlog = std::make_shared<Backlog>();
  /// Requests that wait for an actor.
  std::shared_ptr<std::atomic<std::size_t>> pending = std::make_shared<std::atomic<std::size_t>>(0);
  Shares requests, orders;  // of FrontLimits::pending_max and backlog_orders_max
  std::atomic<bool> draining{false};
  OnRequest on_request;
  std::function<Micros()> now;

  /// Why a request gets no place now: the service stops, or it is full. `doubt`: see api/problem.hpp.
  std::optional<Problem> closed_to(MoneyState doubt, std::string_view share) const;
  /// The same for orders, if more of them wait than may.
  std::optional<Problem> backlog_full(std::string_view share) const;
  /// Counts a request that goes to the front actor, and its orders.
  void let_in(Requester& requester, std::string_view share, std::size_t new_orders) const;
  /// Of a request that nothing has checked yet. `key` is the digest of its key or cookie, and `text` its key
  /// or token.
  std::string share_of(const std::optional<Digest>& key, std::string_view text) const;
};

/// The pages with a merchant's payment tokens do not use up the merchant's share.
std::string share_of(const Client& client, const CheckedToken* token);
}  // namespace settled
