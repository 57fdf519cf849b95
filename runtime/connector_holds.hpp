// Which connectors people hold. The ledger writer tells it of each change, and all threads may ask.
#pragma once
#include "domain/rails/connector_hold.hpp"

#include <atomic>
#include <map>
#include <mutex>
#include <string>

namespace settled {

class ConnectorHolds {
 public:
  void know(const Records& records);
  ConnectorHold of(const std::string& connector) const;
  /// Why no payment may go over this connector, for operators. Empty: nobody holds it. Each payment asks.
  std::string why_held(const std::string& connector) const;

 private:
  std::atomic<bool> any_held_{false};
  // A hold must stop the next send once it is committed. A message could come after that send.
  mutable std::mutex mutex_;
  std::map<std::string, ConnectorHold, std::less<>> holds_;  // also those that have ended
};

}  // namespace settled
