// Brings a database to the schema that this binary was built for.
#pragma once
#include "storage/database_url.hpp"

#include <functional>
#include <stdexcept>
#include <string>

namespace settled {
/// A database that cannot be used as it is. The message says what to do about it.
struct UnsuitableDatabase : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Runs the migrations that the database does not have yet, each in its own transaction, and replaces the
/// views of the schema `lists`. An advisory lock lets one process at a time do this. Returns the schema
/// number.
///
/// Throws UnsuitableDatabase, before anything is changed, if the server is too old, the encoding is not
/// UTF-8, the schema is older than that of the first release, or a migration below the highest was never
/// applied. Throws std::runtime_error if the schema is newer than ours.
int migrate(const std::string& database_url);
/// The same with the ledger writer's lease, so that the schema never changes under another owner. It leaves
/// views alone that this version has made. Throws Fenced if one keeps the lease for 15 s, or until
/// `keep_waiting` is false.
int migrate_as_owner(const DatabaseUrl& database_url, const std::function<bool()>& keep_waiting);

/// Throws UnsuitableDatabase if this PostgreSQL is too old. `version` is as the server gives it: 150008.
void check_server_version(int version);
/// The same if the database's encoding is not UTF8.
void check_server_encoding(const std::string& encoding);
class PgConnection;
/// Both, for this database.
void check_server_of(PgConnection& db);
}  // namespace settled
