// Rate limits at the port: which limit a request counts against, and the headers that tell its client.
#pragma once
#include "api/access/rates.hpp"
#include "port/exchange.hpp"

#include <optional>

namespace settled {

/// Thread-safe. Each function that counts returns the answer 429, or nothing.
class Throttle {
 public:
  using IsProxy = std::function<bool(const std::string& address)>;
  /// `is_proxy` may be empty. Only a proxy is believed about the address of its client.
  Throttle(Rates& rates, IsProxy is_proxy) : rates_(rates), is_proxy_(std::move(is_proxy)) {}

  /// REQUIRES: the request passed the gate.
  std::optional<Response> count(Request& request);
  /// For a request that was not let in.
  std::optional<Response> count_failure(const Request& request);
  /// For a request that has surely tried a key, a link or a passkey.
  std::optional<Response> count_failed_sign_in(const Request& request);

 private:
  std::string address_of(const Request& request) const;

  Rates& rates_;
  const IsProxy is_proxy_;
};
}  // namespace settled
