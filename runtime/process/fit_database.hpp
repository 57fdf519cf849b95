// Whether a configuration may start on a database. All of it is decided before anything is migrated, so that
// the release before can go on with a database that is refused.
#pragma once
#include "config/config.hpp"
#include "storage/survey.hpp"

#include <string>
#include <vector>

namespace settled {

/// Returns a sentence for each cause that prevents the start, with its remedy.
std::vector<std::string> objections_to(const DatabaseSurvey& database, const Config& config);

/// Returns those of the configured database, for `config check`, and for a start that its configuration
/// prevents already. There are none if the database cannot be reached, or is not made yet.
std::vector<std::string> objections_to_database_of(const Config& config);

/// Sets `is_rehearsal`, which stops connectors, webhooks and the archive's writes. Removes each other way to
/// the outside.
void keep_rehearsal_inside(Config& config);

}  // namespace settled
