// The rows of nettings that take several steps.
#pragma once

#include "messages/books/settler.hpp"

#include <pqxx/pqxx>

namespace settled {

std::optional<NettingRun> read_netting_run(pqxx::transaction_base& tx, JournalId id,
                                           const std::string& reference);
/// REQUIRES: `nettings` has its row.
void write_netting_run(pqxx::transaction_base& tx, const NettingRun& run);
/// Returns any netting, or the run whose part it is. One that was booked at once has settled all it names.
std::optional<NettingRun> read_any_netting(pqxx::transaction_base& tx, JournalId id);
NettingPositionPage list_netting_positions(pqxx::transaction_base& tx, const ListNettingPositions& question);
RunPage list_netting_runs(pqxx::transaction_base& tx, const ListNettingRuns& question);
bool has_run_at_a_bank(const std::string& database_url);

}  // namespace settled
