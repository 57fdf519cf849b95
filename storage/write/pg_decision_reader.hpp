// Reads the decisions of people that the ledger writer needs when it takes over: pending actions, open
// breaks, windows, calendars and banks.
#pragma once
#include "ledger/commit/ledger_store.hpp"

#include <pqxx/pqxx>

namespace settled {
/// A database that never had rules gets those of default_windows.
void read_decisions(pqxx::transaction_base& tx, LedgerSnapshot& snapshot);
/// With each version.
Records read_all_records(pqxx::transaction_base& tx);
std::optional<NettedBefore> read_netted(pqxx::transaction_base& tx,
                                        const std::vector<Obligation>& obligations);
/// Finds the netting that was booked under this key.
TransitLegs read_transit(pqxx::transaction_base& tx);
BreakHistory read_break_history(pqxx::transaction_base& tx, SettlementId settlement);
std::optional<KnownFunding> read_funding(pqxx::transaction_base& tx, AccountId account,
                                         const std::string& reference);
std::optional<KnownNetting> read_netting(pqxx::transaction_base& tx, const std::string& caller,
                                         const std::string& key);
}  // namespace settled
