// grpc.health.v1.Health. That of gRPC would keep any number of calls that never send their message.
#pragma once
#include "rpc/exchange.hpp"

#include <vector>

namespace settled::rpc {

/// For the loop's thread only.
class HealthService {
 public:
  /// REQUIRES: the call's message was read. A call that `watches` stays open, and learns each change.
  void answer(const std::shared_ptr<Exchange>& call, bool watches);
  void set_serving(bool serves);

 private:
  bool serves_ = false;
  std::vector<std::weak_ptr<Exchange>> watchers_;
};
}  // namespace settled::rpc
