#include "actors/intake/recovery.hpp"

#include <utility>

namespace settled {

void StartRecovery::take_up(const Settlement& s) {
  ++report_.taken_up;
  bool asks = true;
  switch (s.status) {
    case Status::FUNDS_LOCKED:
      ++report_.funds_locked;
      break;
    case Status::EXECUTING:
      ++report_.executing;
      break;
    case Status::CONFIRMING:
      ++report_.confirming;
      break;
    default:
      ++report_.waiting;
      asks = false;  // nothing has left, and no bank knows it
  }
  left_.emplace(s.id, asks);
  to_ask_ += asks;
}

void StartRecovery::asked(SettlementId id) {
  const auto at = left_.find(id);
  if (at != left_.end() && std::exchange(at->second, false)) --to_ask_;
}

void StartRecovery::ended(SettlementId id) {
  asked(id);
  left_.erase(id);
}

void StartRecovery::end(Micros now) {
  report_.done = true;
  report_.ended_at = now;
}

RecoveryReport StartRecovery::report() const {
  RecoveryReport report = report_;
  report.left = static_cast<std::int64_t>(left_.size());
  report.resolved = report.taken_up - report.left;
  return report;
}

}  // namespace settled
