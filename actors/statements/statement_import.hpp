// Reads a file of statements into the store: all of it, or nothing.
#pragma once
#include "actors/statements/reconciler.hpp"

namespace settled {

/// Each returns the file without reports. They throw if the database fails, or the process ends.
StatementImported import_statement(const ReconcilerSettings& settings, StatementStore& store,
                                   const ImportStatement& request);
StatementImported fetch_statement(const ReconcilerSettings& settings, StatementStore& store,
                                  const FetchStatement& request);

/// Why one client cannot take this file out, by withdrawing it or by having it read anew.
std::optional<Refusal> ends_breaks_alone(const ReconcilerSettings& settings, StatementStore& store,
                                         StatementFileId file);

}  // namespace settled
