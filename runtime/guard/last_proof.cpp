#include "runtime/guard/last_proof.hpp"

#include <utility>

namespace settled {

LastProof::LastProof(Clock wall, Clock steady)
    : wall_(std::move(wall)), steady_(std::move(steady)), lead_(wall_() - steady_()) {}

void LastProof::renew(std::int64_t since) {
  const std::lock_guard lock(mutex_);
  notice_sleep();
  proven_ = since;
}

std::int64_t LastProof::at() {
  const std::lock_guard lock(mutex_);
  notice_sleep();
  return proven_ > woke_ ? proven_ : long_ago;
}

bool LastProof::ever() const {
  const std::lock_guard lock(mutex_);
  return proven_ != long_ago;
}

// If a host pauses a virtual machine, the machine's steady clock has no gap. But its wall clock is corrected
// afterwards, and then runs ahead of the steady one. A wall clock that was merely wrong looks the same. Then
// some banks are asked once more than necessary.
void LastProof::notice_sleep() {
  constexpr std::int64_t second = 1'000'000;
  const auto now = steady_(), lead = wall_() - now;
  const bool slept = lead > lead_ + second;
  if (slept) woke_ = now;
  if (slept || lead < lead_) lead_ = lead;
}

}  // namespace settled
