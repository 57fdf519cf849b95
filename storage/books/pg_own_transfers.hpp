// The table own_transfers, and how the statements of both accounts show a transfer.
#pragma once
#include "domain/reconciliation/differences.hpp"
#include "ledger/state/ledger_batch.hpp"
#include "messages/books/own_books.hpp"

#include <pqxx/pqxx>

namespace settled {

/// `which` is a condition about `t`, and may end with an order.
std::vector<OwnTransfer> read_own_transfers(pqxx::transaction_base& tx, const std::string& which);
/// Without an id: all that are under way.
std::vector<OwnTransfer> read_own_transfers(pqxx::transaction_base& tx, SettlementId id);
/// Returns those that a safeguarding check of this time may have to know, the oldest first.
std::vector<OwnTransfer> read_own_transfers_around(pqxx::transaction_base& tx, Currency currency, Micros at);
/// Not those that have a break: people decide them.
std::vector<FalseArrival> read_false_arrivals(pqxx::transaction_base& tx);
OwnTransferPage list_own_transfers(pqxx::transaction_base& tx, const ListOwnTransfers& question);
/// A condition: it was made so shortly before this time, or later, that a cover of then may have to know it.
std::string is_recent_transfer(Micros at);
Total read_swept_fees(pqxx::transaction_base& tx, Currency currency);

void write_own_books(pqxx::transaction_base& tx, const LedgerBatch& batch);
/// `leaving`: "from … where …" of the settlements that go to the archive.
void keep_own_transfers(pqxx::transaction_base& tx, const std::string& leaving);

/// After a comparison of this account: notes the matches of its transfers, and adds those to it to what is
/// left.
void compare_own_transfers(pqxx::transaction_base& tx, AccountId account, Leftovers& left);

}  // namespace settled
