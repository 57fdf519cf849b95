#include "apps/settlectl/install/checkup.hpp"
#include "apps/settlectl/install/local_installation.hpp"
#include "apps/settlectl/terminal.hpp"
#include "postgres/private_postgres.hpp"
#include "security/tls.hpp"
#include "storage/migrate.hpp"
#include "storage/survey.hpp"
#include "telemetry/version.hpp"
#include "text/catalogue/concerns.hpp"
#include "text/catalogue/install.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <sys/timex.h>

namespace settled::ctl {
namespace {
void examine_configuration(const std::optional<LoadedConfig>& local, Checkup& found) {
  constexpr std::string_view check = "configuration";
  if (!local) return found.warn(check, say_install("config_unknown"));
  for (const auto& problem : local->problems) found.fail(check, verbatim(problem));
  for (const auto& risk : local->risks) found.fail(check, verbatim(risk));
  if (local->problems.empty() && local->risks.empty())
    found.ok(check, local->file.empty() ? say_install("config_none") : verbatim(local->file));
}

std::optional<DatabaseSurvey> examine_database(const Context& context, Checkup& found) {
  constexpr std::string_view check = "database";
  DatabaseSurvey survey;
  try {
    const auto url = database_url_of(context);
    if (url.empty()) {
      found.warn(check, say_install("database_unknown"));
      return std::nullopt;
    }
    survey = survey_database(url);
  } catch (const UnsuitableDatabase& wrong) {
    found.fail(check, verbatim(wrong.what()));
    return std::nullopt;
  } catch (const std::exception& away) {
    found.fail(check, say_install("database_away", away.what()));
    return std::nullopt;
  }
  for (const auto& setting : survey.unsafe) found.fail(check, say_install("database_unsafe", setting));
  if (survey.schema > this_build.schema)
    found.fail(check, say_install("schema_newer", survey.schema, this_build.schema));
  else if (survey.schema < this_build.schema)
    found.warn(check, say_install("schema_older", survey.schema, this_build.schema));
  else
    found.ok(check, say_install("database_ok", survey.server_major, survey.schema));
  return survey;
}

/// One copy that the operator has not accepted is a concern, which the server reports.
void examine_copies(Copies copies, Replication declared, Checkup& found) {
  constexpr std::string_view check = "copies";
  if (copies == Copies::standby_missing)
    found.fail(check, say_concern("concern_no_replica"));
  else if (copies == Copies::two)
    found.ok(check, say_install("copies_two"));
  else if (declared == Replication::provider)
    found.ok(check, say_install("copies_by_provider"));
  else if (declared == Replication::accept_loss)
    found.warn(check, say_install("copies_one_accepted"));
}

void examine_backup_tool(const DatabaseSurvey& database, Checkup& found) {
  try {
    const auto tried =
        run_to_end({.command = {find_postgres_client("pg_dump", database.server_major), "--version"}});
    if (tried.code != 0) throw std::runtime_error(tried.said);
    found.ok("backup", verbatim(tried.said));
  } catch (const std::runtime_error& missing) {
    found.fail("backup", say_install("no_backup_tool", missing.what()));
  }
}

void examine_clock(const std::optional<DatabaseSurvey>& database, Checkup& found) {
  timex kernel{};
  if (database && std::abs(database->clock_lead) > 2 * one_second)
    found.fail("clock", say_install("clock_apart", std::abs(database->clock_lead) / one_second));
  else if (::adjtimex(&kernel) == TIME_ERROR)
    found.warn("clock", say_install("clock_free"));
  else
    found.ok("clock", verbatim(rfc3339(wall_time())));
}

void examine_disk(const std::string& folder, Checkup& found) {
  std::error_code unknown;
  const auto disk = std::filesystem::space(folder, unknown);
  if (unknown || disk.capacity == 0) return found.warn("disk", say_install("disk_unknown", folder));
  const auto percent = disk.available * 100 / disk.capacity;
  const auto megabytes = grouped(static_cast<long long>(disk.available / 1'000'000));
  if (percent >= 15) return found.ok("disk", say_install("disk_ok", megabytes, percent, folder));
  const auto words = say_install("disk_low", megabytes, percent, folder);
  if (disk.available < 1'000'000'000) return found.fail("disk", words);
  found.warn("disk", words);
}

void examine_term(const std::string& file, const Certificate& one, Checkup& found) {
  constexpr std::string_view check = "certificates";
  const auto day = rfc3339(one.ends_at).substr(0, 10);
  const Micros now = wall_time();
  if (now < one.begins_at)
    found.fail(check, say_install("certificate_early", file, rfc3339(one.begins_at)));
  else if (now >= one.ends_at)
    found.fail(check, say_install("certificate_ended", file, day));
  else if (one.ends_at - now < micros(certificate_notice))
    found.warn(check, say_install("certificate_ends", file, day));
  else
    found.ok(check, say_install("certificate_ok", file, one.subject, day));
}

void examine_certificates(const Config& config, Checkup& found) {
  const auto& own = config.server.tls.certificate;
  std::vector<std::string> files{own, config.server.tls.client_ca, config.hub.ca_file};
  for (const auto& connector : config.connectors) files.push_back(connector.ca_file);
  for (const auto& file : files) {
    if (file.empty()) continue;
    try {
      // Of authorities, one is enough: an old one may stay beside its successor.
      const auto all = certificates_in(file);
      examine_term(
          file, file == own ? all.front() : *std::ranges::max_element(all, {}, &Certificate::ends_at), found);
    } catch (const WrongTlsFile& wrong) {
      found.fail("certificates", verbatim(wrong.what()));
    }
  }
}
}  // namespace

void examine_machine(const Context& context, const std::optional<LoadedConfig>& local, Checkup& found) {
  examine_configuration(local, found);
  const auto database = examine_database(context, found);
  if (database && local) examine_copies(database->copies, local->config.cluster.replication, found);
  if (database) examine_backup_tool(*database, found);
  examine_clock(database, found);
  examine_disk(context.data_dir, found);
  if (local) examine_certificates(local->config, found);
}

}  // namespace settled::ctl
