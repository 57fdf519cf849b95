#include "apps/settlectl/install/backups/ledger_database.hpp"

#include "apps/settlectl/install/local_installation.hpp"
#include "storage/migrate.hpp"
#include "storage/pg/pg_connect.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/install.hpp"

namespace settled::ctl {

LedgerDatabase::LedgerDatabase(const Context& context, const std::string& url, IfNone if_none,
                               bool also_replica)
    : also_replica_(also_replica) {
  try {
    url_ = url.empty() ? database_url_of(context) : url;
    if (url_.empty()) start_private(context, if_none);
    survey_ = survey_database(url_, also_replica_);
  } catch (const Stop&) {
    throw;
  } catch (const UnsuitableDatabase& wrong) {
    throw Stop(exit_config, wrong.what());
  } catch (const WrongDatabaseUrl& wrong) {
    throw Stop(exit_config, wrong.what());
  } catch (const std::exception& away) {
    throw Stop(exit_away, say_install("database_away", away.what()));
  }
}

std::string LedgerDatabase::dbname() const {
  return "--dbname=" +
         connection_string(without_password(url_), also_replica_ ? PgServer::any : PgServer::primary) +
         " tcp_user_timeout=0";
}

ChildRun LedgerDatabase::run(const std::string& program, std::vector<std::string> words) const {
  try {
    words.insert(words.begin(), find_postgres_client(program, survey_.server_major));
  } catch (const std::runtime_error& missing) {
    throw Stop(exit_away, missing.what());
  }
  auto variables = libpq_variables();
  if (const auto password = password_in(url_); !password.empty())
    variables.insert(variables.begin(), "PGPASSWORD=" + password);
  return run_to_end({.command = std::move(words), .environment = std::move(variables)});
}

ChildRun LedgerDatabase::read_through(const std::string& dump) const {
  return run("pg_restore", {"--format=custom", "--file=/dev/null", dump});
}

void LedgerDatabase::start_private(const Context& context, IfNone if_none) {
  // Its URL may be what could not be read.
  if (const auto local = local_config(context); local && !local->problems.empty())
    throw Stop(exit_config, say_install("config_first", local->problems.front()));
  if (const auto why = why_not_our_folder(context.data_dir); !why.empty()) throw Stop(exit_not_allowed, why);
  if (if_none == IfNone::refuse && !cluster_version(cluster_paths(context.data_dir)))
    throw Stop(exit_away, say_ctl("ctl_no_database", context.data_dir));
  private_ = std::make_unique<PrivatePostgres>(context.data_dir);
  private_->start();
  url_ = private_->database_url();
}

}  // namespace settled::ctl
