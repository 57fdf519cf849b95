// The rows of nettings that take several steps.
#pragma once

#include "messages/books/settler.hpp"

#include <pqxx/pqxx>

namespace settled {

std::optional<NettingRun> read_netting_run(pqxx::transaction_base& tx, JournalId id,
                                           const std::string& reference);
/// REQUIRES: `nettings` has its row.
void write_netting_run(pqxx::transaction_base& tx, const NettingRun& run);
RunPage list_netting_runs(pqxx::transaction_base& tx, const ListNettingRuns& question);
bool has_run_at_a_bank(const std::string& database_url);

}  // namespace settled
