// STATEMENT READER: answers questions about statements, matches and proofs.
//
// Spawned by   runtime/, detached, because it blocks on the database. It does not wait behind an import.
// Remembers    its connection.
// On failure   answers the question with an error and goes on.
#pragma once
#include "domain/reconciliation/statement_store.hpp"
#include "messages/statements.hpp"
#include "messages/transport/local.hpp"
#include "storage/database_url.hpp"

#include <caf/typed_event_based_actor.hpp>

namespace settled {

class FileCipher;

/// How the bytes of files are kept.
struct StatementFiles {
  std::shared_ptr<ObjectStore> objects;  // null: in the database
  std::shared_ptr<FileCipher> cipher;
};

StatementReaderActor::behavior_type pg_statement_reader(DatabaseUrl database_url,
                                                        const StatementFiles& files);

}  // namespace settled
