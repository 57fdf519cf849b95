// The connector "on_us": payer and payee both have their accounts with us. Nothing leaves: the ledger settles
// the order in its first commit. See docs/decisions/settlements.md.
#pragma once
#include "connectors/connector_type.hpp"

namespace settled {
ConnectorType on_us_type();
}  // namespace settled
