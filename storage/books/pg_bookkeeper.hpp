// BOOKKEEPER: answers the questions about the house's own books, and keeps the proofs of cover.
//
// Spawned by   runtime/, detached, on the owner of the ledger. It connects when it is first asked.
// Remembers    nothing.
// Writes       proofs and operators' balances, never the ledger.
// On failure   answers the question with an error and goes on.
#pragma once
#include "domain/clock.hpp"
#include "messages/books/own_books.hpp"
#include "messages/transport/local.hpp"
#include "security/evidence/seal_key.hpp"
#include "storage/database_url.hpp"

namespace settled {

/// What the readers of the cover need besides the database.
struct CoverSources {
  std::function<std::shared_ptr<const Records>()> records;
  IsBusinessDay is_business_day;
  Clock clock;
  /// Returns the first moment from `at` on at which the window of such a payment is open.
  std::function<Micros(const Records&, Currency, Method, Micros at)> opening_from = {};
};

struct BookkeeperSettings {
  DatabaseUrl database_url;
  CoverSources sources;
  SealKey key;
};
BookkeeperActor::behavior_type pg_bookkeeper(const BookkeeperSettings& settings);

}  // namespace settled
