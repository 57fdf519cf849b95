#include "runtime/process/fit_database.hpp"

#include "config/cluster.hpp"
#include "config/risks.hpp"
#include "postgres/private_postgres.hpp"
#include "runtime/process/process.hpp"
#include "text/catalogue/cluster.hpp"

#include <pqxx/except>

namespace settled {
namespace {
constexpr int first_schema_with_one_set_of_rules = 89;

constexpr const char* steps_of_the_upgrade =
    "this ledger is of a release before 0.6.0, and may have run with legacy controls. This release has only "
    "the rules of security.controls = 2, under which a key that one person has made only reads. To upgrade:\n"
    "  1. With the former release running, run `settlectl doctor`. A release before 0.4.0 lacks the steps "
    "1 to 3; take them right after the upgrade.\n"
    "  2. Replace each key that it names with `settlectl key rotate KEY --two-people`, and have a second "
    "admin approve it. Wait until its holder uses the new key, and revoke the old one.\n"
    "  3. Give a client of its own to each program that pays with a key of the configuration, and set the "
    "daily limits of your staff in [limits].\n"
    "  4. Write controls = 2 under [security], or set SETTLED_SECURITY_CONTROLS=2, and start this release.\n"
    "The changelog says what changes for your clients.";

std::string objection_to_environment(const DatabaseSurvey& database, const Config& config) {
  if (database.is_rehearsal)
    return config.cluster.enabled() ? "a rehearsal runs on one node. Remove cluster.address." : "";
  const bool in_production = config.environment == Environment::production;
  if (database.has_run_in_production && !in_production)
    return "this ledger has run in production, and starts only there. Name its configuration with --config, "
           "or set ENVIRONMENT=production. To rehearse with a copy of it, restore a backup with `settlectl "
           "server restore FILE --rehearsal`.";
  if (!database.has_run_in_production && !database.made_in.empty() && in_production)
    return "this ledger was made in " + database.made_in +
           ", so its money is not real. Run `settled init` with an empty database and a new data folder, or "
           "set ENVIRONMENT=" +
           database.made_in + '.';
  return {};
}
}  // namespace

std::vector<std::string> objections_to(const DatabaseSurvey& database, const Config& config) {
  std::vector<std::string> out;
  const auto refuse = [&](const std::string& why) { out.push_back(refused_in(config.environment, why)); };
  if (const auto why = objection_to_environment(database, config); !why.empty()) refuse(why);
  if (config.cluster.enabled() && needs_synchronous_standby(config) && database.copies == Copies::one)
    refuse(say_cluster("node_asynchronous").in(Lang::en) + '.');
  if (!has_production_rules(config.environment) || database.is_rehearsal) return out;

  if (!database.unsafe.empty() && !config.database.accept_no_sync)
    refuse("PostgreSQL has " + setting::joined(database.unsafe, " and ") +
           " off, so a power cut could lose acknowledged orders. Turn that on. If its storage is safe "
           "without, set database.accept_no_sync = true.");
  // For the private PostgreSQL, the configuration's own check says so.
  if (refuses_one_copy(config) && !config.database.url.empty() && database.copies == Copies::one &&
      !database.runs_alone)
    refuse(one_copy_refused);
  if (database.in_use && database.schema < first_schema_with_one_set_of_rules &&
      config.security.controls != 2)
    refuse(steps_of_the_upgrade);
  return out;
}

std::vector<std::string> objections_to_database_of(const Config& config) try {
  if (!config.database.url.empty())
    return objections_to(survey_database(current_url_of(config.database, config)), config);
  const std::string& folder = config.storage.data_dir;
  if (!cluster_version(cluster_paths(folder))) return {};
  PrivatePostgres postgres(folder, PrivatePostgresSettings{}, [](bool, const std::string&) {});
  if (std::filesystem::exists(std::filesystem::path(folder) / "endpoint.json")) try {
      return objections_to(survey_database(postgres.database_url()), config);
    } catch (const pqxx::broken_connection&) {
      // The server that wrote the file was killed.
    }
  const DataFolder locked(folder);
  postgres.start();
  return objections_to(survey_database(postgres.database_url()), config);
} catch (const std::exception&) {
  return {};  // The next start names that failure, if it lasts.
}

void keep_rehearsal_inside(Config& config) {
  config.is_rehearsal = true;
  config.sandbox.enabled = false;
  config.server.inbound_port = 0;
  config.hub.base_url.clear();
  config.nats.url = {};
  config.mail.url.clear();
  config.statements.s3_url.clear();
}

}  // namespace settled
