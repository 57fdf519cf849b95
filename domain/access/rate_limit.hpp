// How many requests may come in a time. A record is named after its client, or has one of two names that no
// client can have.
#pragma once
#include "domain/records/record.hpp"

#include <unordered_map>

namespace settled {

/// All of them may come at once. Then they are allowed again evenly over the time.
struct RequestRate {
  int requests = 0, seconds = 0;
  bool operator==(const RequestRate&) const = default;
};

struct RateLimits {
  /// More than the port can answer.
  static constexpr RequestRate unless_set{12'000'000, 60};

  RequestRate of_clients = unless_set;   // each, without a record of its own
  RequestRate failed_sign_ins{600, 60};  // from one address
  std::unordered_map<std::string, RequestRate> own = {};

  RequestRate of(const std::string& client) const {
    const auto at = own.find(client);
    return at == own.end() ? of_clients : at->second;
  }
};
RateLimits rate_limits(const Records& records);

extern const RecordType rate_limit_type;
}  // namespace settled
