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
/// `condition` is SQL about the table `records`.
Records read_records(pqxx::transaction_base& tx, const std::string& condition);
Records read_versions_of(pqxx::transaction_base& tx, std::string_view kind, const std::string& name);
std::vector<NettedBefore> read_netted(pqxx::transaction_base& tx, const std::vector<Obligation>& obligations);
/// Finds the netting that was booked under this key.
TransitLegs read_transit(pqxx::transaction_base& tx);
PaymentHistory read_history(pqxx::transaction_base& tx, SettlementId settlement);
std::vector<UnnamedCredit> read_unnamed_credits(pqxx::transaction_base& tx, const Settlement& s);
std::optional<SuspenseItem> read_suspense_item(pqxx::transaction_base& tx, BreakId closed);
bool has_return_since_comparison(pqxx::transaction_base& tx, AccountId ours, std::int64_t amount);
std::optional<KnownFunding> read_funding(pqxx::transaction_base& tx, AccountId account,
                                         const std::string& reference);
std::optional<KnownNetting> read_netting(pqxx::transaction_base& tx, const std::string& caller,
                                         const std::string& key);
}  // namespace settled
