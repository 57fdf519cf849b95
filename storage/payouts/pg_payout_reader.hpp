// PAYOUT READER: answers questions about payouts, dead letters and the files of banks.
//
// Spawned by   runtime/, detached, because it blocks on the database.
// Remembers    its connection.
// On failure   answers the question with an error and goes on.
#pragma once
#include "messages/payouts.hpp"
#include "storage/database_url.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <pqxx/transaction>

namespace settled {

class FileCipher;
class PgConnection;

struct PgPayoutReaderState {
  DatabaseUrl database_url;
  std::shared_ptr<FileCipher> cipher;
  std::shared_ptr<PgConnection> db;
  static inline const char* name = "payout_reader";
};

PayoutReaderActor::behavior_type pg_payout_reader(
    PayoutReaderActor::stateful_pointer<PgPayoutReaderState> self, DatabaseUrl database_url,
    std::shared_ptr<FileCipher> cipher);

/// In no order.
std::vector<PayoutView> read_payouts(pqxx::work& tx, const std::vector<Uuid>& ids);

}  // namespace settled
