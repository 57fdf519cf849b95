// A reason why an order is not sent now. reasons.hpp lists the kinds.
#pragma once
#include "domain/refusal.hpp"
#include "text/time.hpp"

namespace settled {

enum class ReasonKind : std::uint8_t;

/// An approval covers a reason only if both the kind and the subject are the same.
struct Reason {
  ReasonKind kind{};
  std::string subject = {};
  bool operator==(const Reason&) const = default;
};
using Reasons = std::vector<Reason>;

/// A reason that a check has just found, with its sentence in `why.detail`. The other members of `why` are
/// used only if the order is refused for it.
struct FoundReason {
  Reason reason;
  Refusal why = {};
  Micros review_until = 0;  // The order expires if it is still in review then. 0 means never.
};
using FoundReasons = std::vector<FoundReason>;

}  // namespace settled
