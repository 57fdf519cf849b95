// PAYOUT READER: answers questions about payouts, dead letters and the files of banks.
//
// Spawned by   runtime/, detached, because it blocks on the database.
// Remembers    its connection.
// On failure   answers the question with an error and goes on.
#pragma once
#include "messages/payouts.hpp"
#include "messages/transport/local.hpp"
#include "storage/database_url.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <pqxx/transaction>

namespace settled {

class FileCipher;

PayoutReaderActor::behavior_type pg_payout_reader(DatabaseUrl database_url,
                                                  const std::shared_ptr<FileCipher>& cipher);

/// In no order.
std::vector<PayoutView> read_payouts(pqxx::work& tx, const std::vector<Uuid>& ids);

}  // namespace settled
