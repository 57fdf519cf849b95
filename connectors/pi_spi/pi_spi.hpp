// The connector "pi_spi": the BCEAO's instant payments, as a business client of a participant (Business API
// 1.5.0). A payment and a request to pay take two sends, so that our own record proves what was never made:
//
//   send 1   POST with confirmation ──► INITIE: not_sent. The ledger records its end2endId, and screens the
//                                       holder's name
//   send 2   PUT decision true      ──► ENVOYE, and then IRREVOCABLE or REJETE
//
// After send 2, a 404 proves nothing, because a participant may forget what it has paid. A payment that is
// still INITIE then is cancelled, because the first decision stands.
#pragma once

#include "connectors/connector_type.hpp"

namespace settled {

/// For connectors/registry.cpp.
ConnectorType pi_spi_type();

}  // namespace settled
