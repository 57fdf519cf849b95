// STATEMENT READER: answers questions about statements, matches and proofs.
//
// Spawned by   runtime/, detached, because it blocks on the database. It does not wait behind an import.
// Remembers    its connection.
// On failure   answers the question with an error and goes on.
#pragma once
#include "messages/statements.hpp"
#include "storage/database_url.hpp"

#include <caf/typed_event_based_actor.hpp>

namespace settled {

class PgConnection;

class FileCipher;

/// How the bytes of files are kept.
struct StatementFiles {
  std::shared_ptr<ObjectStore> objects;  // null: in the database
  std::shared_ptr<FileCipher> cipher;
};

struct PgStatementReaderState {
  DatabaseUrl database_url;
  StatementFiles files;
  std::shared_ptr<PgConnection> db;
  static inline const char* name = "statement_reader";
};

StatementReaderActor::behavior_type pg_statement_reader(
    StatementReaderActor::stateful_pointer<PgStatementReaderState> self, DatabaseUrl database_url,
    StatementFiles files);

}  // namespace settled
