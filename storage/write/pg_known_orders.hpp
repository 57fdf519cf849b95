// The ledger writer's look-ups of keys, obligations and transfer ids, also of archived settlements.
// LedgerStore says what each returns.
#pragma once
#include "ledger/commit/ledger_store.hpp"
#include "storage/write/name_filter.hpp"

#include <pqxx/transaction_base>

namespace settled {

void prepare_known_orders(pqxx::connection_base& db);

// REQUIRES: the session is prepared. Each asks only for what the filter may have; null: for all.
std::vector<KnownSettlement> read_known_keys(pqxx::transaction_base& tx, const NameFilter* filter,
                                             const std::string& caller,
                                             std::span<const std::string_view> keys);
std::vector<KnownPayment> read_equal_payments(pqxx::transaction_base& tx, const NameFilter* filter,
                                              std::span<const NewOrder> orders);
std::vector<SettlementPtr> read_recent_retries(pqxx::transaction_base& tx);
RecentRows read_recent_rows(pqxx::transaction_base& tx);
std::optional<SettlementPtr> read_payment_of_debt(pqxx::transaction_base& tx, const Settlement& unpaid);
bool read_is_reference_shared(pqxx::transaction_base& tx, const Settlement& s);
std::optional<SettlementPtr> read_payout_since(pqxx::transaction_base& tx, const Settlement& dead,
                                               const PartyId& corrected);
std::vector<SettlementPtr> read_tries(pqxx::transaction_base& tx, SettlementId first);
/// With their facts.
std::vector<Try> read_rivals(pqxx::transaction_base& tx, const Settlement& s);
std::vector<Try> read_tries_over_legs(pqxx::transaction_base& tx, const Settlement& s);
PaymentHistory::Netted read_netting_in_place_of(pqxx::transaction_base& tx, SettlementId settlement);
std::vector<KnownPayment> read_known_payments(pqxx::transaction_base& tx, const NameFilter* filter,
                                              std::span<const ObligationKey> obligations);
std::vector<SettlementPtr> read_known_transfers(pqxx::transaction_base& tx, const NameFilter* filter,
                                                std::span<const std::string_view> ids);

/// Selects each text for which one of the three can find something.
inline constexpr const char* all_known_names = R"(
  select idem_key collate "default" from settlement_keys union all select obligation_id from settlement_transactions
  union all select obligation_id from archived_obligations union all select id from untrimmed_obligations)";

/// Before settlements leave for the archive. `leaving` is "from settlement_transactions t where …".
void keep_obligations(pqxx::transaction_base& tx, const std::string& leaving);
}  // namespace settled
