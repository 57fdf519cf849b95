// The rate limits of all fronts.
#pragma once
#include "api/access/rate_counter.hpp"
#include "api/problem.hpp"
#include "api/published.hpp"

#include <array>

namespace settled {

struct RateVerdict {
  std::string_view policy;
  RateCount count;
  Refusal refusal = {};  // if it is not allowed

  /// As in the IETF's draft "RateLimit header fields for HTTP".
  std::string policy_field() const;
  std::string limit_field() const;
  /// REQUIRES: it is not allowed.
  Problem problem(MoneyState doubt) const;
};

/// Thread-safe. Each function counts one request.
class Rates {
 public:
  using Instant = RateCounter::Instant;

  void know(const Records& records) { limits_.set(rate_limits(records)); }

  RateVerdict of_client(const std::string& client, Instant now);
  /// Strangers have payment tokens. They must not use up the requests of the merchant.
  RateVerdict of_payment_token(const std::string& token, Instant now);
  /// For a request that was not let in. A valid key never comes here, so nobody can lock a neighbour out.
  RateVerdict of_failure(const std::string& address, Instant now);
  /// Only the provider knows whether a sign-in fails, so each one counts.
  RateVerdict of_sign_in(const std::string& address, Instant now);

 private:
  Published<RateLimits> limits_{RateLimits{}};
  RateCounter clients_, payment_tokens_, failures_, sign_ins_;
};
}  // namespace settled
