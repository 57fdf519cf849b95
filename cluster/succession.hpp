// When a standby may claim the lease. It only decides when to try: the database lets one claim win. No clock
// is compared with another one.
#pragma once
#include "messages/cluster.hpp"

#include <chrono>

namespace settled {

/// For the sights of one session. A new session begins anew: after a failover, the owner needs time to come
/// back.
class Succession {
 public:
  using Duration = std::chrono::milliseconds;
  /// An owner whose session has ended opens the next one in less.
  static constexpr Duration reconnect_max{700};

  Succession(std::string address, Duration lease) : address_(std::move(address)), lease_(lease) {}

  /// `passed` since the sight before.
  void saw(const LeaseSight& sight, Duration passed);
  /// A node with trouble lets the others go first.
  bool is_due(bool has_trouble) const;

 private:
  std::string address_;
  Duration lease_;
  LeaseSight last_;
  Duration unchanged_{0}, without_renewer_{0};
  bool saw_renewer_ = false;
};

/// The standby that should be next: the one with this name, or the fittest. Null: there is none.
const NodeView* successor_among(const std::vector<NodeView>& nodes, const std::string& name = {});
}  // namespace settled
