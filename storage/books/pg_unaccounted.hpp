// After a restore, wallets show money that lost payments have paid out. They are right again when each
// account that pays for wallets has a later balance, and all that leads from our books to that balance has an
// owner.
#pragma once
#include "domain/refusal.hpp"
#include "text/time.hpp"

#include <pqxx/transaction_base>

namespace settled {

/// The next thing to do for each such account. Empty: all is accounted for.
Text read_unaccounted(pqxx::transaction_base& tx, Micros held_since);

}  // namespace settled
