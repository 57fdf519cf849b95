// Payments that another house begins (docs/decisions/settlements.md). The `obligation_id` of their order is
// the rail's id.
#pragma once

#include "domain/settlements/settlement.hpp"

namespace settled {

/// What only its rail knows of such an order.
struct Arrival {
  std::string connector = {};
  bool is_final = false;  // the money is here already, so it cannot be refused
  Text objection = {};    // why no wallet may have it
};

/// The idempotency key, of the runtime's own client.
std::string incoming_key(std::string_view id_at_rail);

/// Of the metadata of a payment that was not credited: why.
inline constexpr const char* not_credited_member = "not_credited";
/// Of the metadata of a refund that gives all of such a payment back: its id at the rail.
inline constexpr const char* returns_member = "returns";

}  // namespace settled
