// A settlement of a scheme's hub as a netting, to look at. It is never stored, and moves nothing.
#pragma once

#include "domain/hub/hub_settlement.hpp"
#include "domain/nettings/netting_run.hpp"

namespace settled {

/// The hub tells only net positions. So each debtor owes each creditor in proportion, and one without a
/// notice has no funds. Nothing: there are no positions in this currency.
std::optional<std::pair<NettingRun, Funds>> netting_of(const HubProgress& progress, Currency currency);

}  // namespace settled
