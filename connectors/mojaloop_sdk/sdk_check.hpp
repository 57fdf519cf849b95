// With ENABLE_TEST_FEATURES, the SDK gives one transfer the hub's answer about another. So each answer that
// would move money is first compared with the SDK's Redis, on a thread of its own.
#pragma once

#include "connectors/connector.hpp"
#include "connectors/mojaloop_sdk/sdk_cache.hpp"

#include <boost/asio/thread_pool.hpp>

namespace settled {

/// The code of the answer to a first send.
inline constexpr std::string_view payee_found = "payee_found";

class SdkCheck {
 public:
  explicit SdkCheck(std::string cache_url) : cache_(std::move(cache_url)) {}
  ~SdkCheck() { worker_.join(); }

  /// Such an SDK gets no acceptance, and its verdict becomes a doubt. `inquired` is the body of its answer to
  /// a question about a transfer.
  void pass_on(const SettlementPtr& settlement, RailAnswer answer, Connector::Done done,
               std::string inquired = {});

 private:
  RailAnswer believed(const Settlement& settlement, RailAnswer answer, const std::string& inquired);

  SdkCache cache_;
  boost::asio::thread_pool worker_{1};
};

}  // namespace settled
