// No statement shows a lost payment between customers, and nothing tells it from a new one when it is sent
// again. So before the merchant_hold ends, each one that waits must be payable in whatever order all go on.
#pragma once

#include "ledger/checks/funds_check.hpp"
#include "ledger/checks/restore_check.hpp"
#include "ledger/checks/screener.hpp"

namespace settled {

/// Names those that may fail, and those that they depend on. Empty: there is none.
Text contested_transfers(const OpenOrders& open, const LedgerCore& core, const FundsCheck& funds,
                         const Screener& screener, const RestoreCheck& restore, Micros now);

}  // namespace settled
