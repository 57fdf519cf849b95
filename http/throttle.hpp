// Rate limits at the port: which limit a request counts against, and the headers that tell its client.
#pragma once
#include "api/published.hpp"
#include "api/rate_counter.hpp"
#include "port/exchange.hpp"

#include <optional>

namespace settled {

/// Thread-safe. Each function that counts returns the answer 429, or nothing.
class Throttle {
 public:
  using IsProxy = std::function<bool(const std::string& address)>;
  /// `is_proxy` may be empty. Only a proxy is believed about the address of its client.
  explicit Throttle(IsProxy is_proxy) : is_proxy_(std::move(is_proxy)) {}

  void know(const Records& records) { limits_.set(rate_limits(records)); }

  /// REQUIRES: the request passed the gate.
  std::optional<Response> count(Request& request);
  /// For a request that was not let in. A valid key never comes here, so nobody can lock a neighbour out.
  std::optional<Response> count_failure(const Request& request);

 private:
  std::string address_of(const Request& request) const;
  std::optional<Response> count_sign_in(const Request& request);

  const IsProxy is_proxy_;
  Published<RateLimits> limits_{RateLimits{}};
  RateCounter clients_, payment_tokens_, failures_, sign_ins_;
};
}  // namespace settled
