// Reads a file of statements into the store: all of it, or nothing.
#pragma once
#include "actors/statements/reconciler.hpp"

namespace settled {

/// Each returns the file without reports. They throw if the database fails, or the process ends.
StatementImported import_statement(const ReconcilerSettings& settings, StatementStore& store,
                                   const ImportStatement& request);
StatementImported fetch_statement(const ReconcilerSettings& settings, StatementStore& store,
                                  const FetchStatement& request);

}  // namespace settled
