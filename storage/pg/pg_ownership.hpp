// Fences all writers beside the ledger writer, without a statement in their transactions.
//
// A session first marks itself with its owner, and then checks that this owner has the epoch. A new owner
// first commits its epoch, and then ends all sessions with another mark. So a session of a former owner is
// either ended or refused, before the new owner reads what it could have written.
#pragma once
#include "storage/pg/pg_connect.hpp"

namespace settled {

/// The classes of our advisory locks.
inline constexpr int writer_lock_class = 0x5E77, renewer_lock_class = 0x5E78, mark_lock_class = 0x5E79;

/// "from pg_locks where …": the locks of a class that are held in this database.
std::string from_locks_of(int lock_class);

/// Does nothing for a URL without an owner. Throws Fenced.
void mark_session(PgConnection& db, const DatabaseUrl& url);

/// Tells the sessions of all other owners to end. Returns how many there were.
int end_sessions_of_others(PgConnection& db, const std::string& owner);

/// Ends them, and waits until they are gone. Throws Fenced if one stays. REQUIRES: `url` is fenced.
void outlast_former_owners(const DatabaseUrl& url);
}  // namespace settled
