// Answers the questions of the back office.
#pragma once
#include "messages/office.hpp"

#include <pqxx/pqxx>

namespace settled {

ActivityPage list_activity(pqxx::transaction_base& tx, const ListActivity& q);
EventPage list_audit(pqxx::transaction_base& tx, const ListAudit& q);
// These three throw InArchive.
Volumes read_volumes(pqxx::transaction_base& tx, const ReadVolumes& q);
Overview read_overview(pqxx::transaction_base& tx, const ReadOverview& q);
BalanceCourse read_balances(pqxx::transaction_base& tx, const ReadBalances& q);
LiquidityFound read_liquidity(pqxx::transaction_base& tx, const ReadLiquidity& q);
}  // namespace settled
