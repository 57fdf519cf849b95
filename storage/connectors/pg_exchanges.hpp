// The rows of the log of exchanges.
#pragma once
#include "messages/connectors.hpp"
#include "storage/pg/pg_connect.hpp"

namespace settled {

void write_exchanges(PgConnection& db, const std::vector<BankExchange>& exchanges);
/// Deletes a portion of those that are older. Returns how many.
std::size_t purge_exchanges(pqxx::transaction_base& tx, Micros before, bool also_of_payments);

ExchangePage read_exchanges(pqxx::transaction_base& tx, const ListExchanges& q);
ExchangeSums sum_exchanges(pqxx::transaction_base& tx, const SumExchanges& q);
/// Oldest first: the first and the last 50 of a settlement and, with `successors`, of all that followed it.
std::vector<BankExchange> exchanges_of(pqxx::transaction_base& tx, Uuid settlement, bool successors);
}  // namespace settled
