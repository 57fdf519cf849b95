// SECRET WATCH: renews our access to Vault, reads secrets again, and replaces the login of the database.
//
// Spawned by   runtime/, one per process, on a thread of its own: no payment waits for Vault.
// Remembers    when the secrets are due, and what could not be read.
#include "runtime/parts/parts.hpp"
#include "storage/pg/pg_connect.hpp"
#include "telemetry/log.hpp"

#include <caf/event_based_actor.hpp>

namespace settled {
struct LookAtSecrets {};

namespace {
struct SecretWatch {
  std::shared_ptr<SecretCache> secrets;
  std::chrono::seconds refresh;
  std::vector<std::pair<DatabaseUrl, DatabaseConfig>> databases;
  std::function<std::string(const DatabaseConfig&)> current_url;
  std::function<void(const std::string&)> on_trouble;  // after each look; empty: there is none

  std::chrono::steady_clock::time_point refreshes_at = {};
  std::vector<std::string> unread = {};

  void look() {
    if (const auto now = std::chrono::steady_clock::now(); now >= refreshes_at) {
      refreshes_at = now + refresh;
      unread = secrets->refresh();
    }
    try {
      if (secrets->has_store()) secrets->store().stay_signed_in();
      for (auto& [database, setting] : databases)
        if (!setting.url.empty()) follow_login(database, current_url(setting));
      on_trouble(unread.empty() ? "" : unread.front());
    } catch (const std::runtime_error& e) {
      on_trouble(e.what());
    }
  }

  static void follow_login(DatabaseUrl& database, const std::string& url) {
    if (url == database.text()) return;
    // Sessions keep their login until the new one works.
    pg_connect_plainly(url, database.replica ? PgServer::any : PgServer::writable);
    database.replace(url);
    log_info("database_login_replaced");
  }
};

caf::behavior secret_watch(caf::event_based_actor* self, SecretWatch watch) {
  self->send(self, LookAtSecrets{});
  return {[self, watch = std::move(watch)](const LookAtSecrets&) mutable {
    watch.look();
    self->delayed_send(self, std::chrono::seconds(1), LookAtSecrets{});
  }};
}
}  // namespace

void start_secret_watch(PartContext& context) {
  const SecretWatch watch{.secrets = context.config.secrets,
                          .refresh = context.config.vault.refresh,
                          .databases = {{context.process.database_url, context.config.database},
                                        {context.process.replica_url, context.config.cluster.replica}},
                          .current_url = std::bind_back(current_url_of, std::cref(context.config)),
                          .on_trouble = [&context](const std::string& why) {
                            context.metrics.set(Gauge::secrets_readable, why.empty());
                            if (why == context.process.secrets_trouble.get()) return;
                            context.process.secrets_trouble.set(why);
                            if (why.empty()) return log_info("secrets_read_again");
                            log_warning("secrets_not_read", {{"why", why}});
                          }};
  context.supervision.start<caf::detached>(ActorKind::secret_watch, secret_watch, watch);
}
}  // namespace settled
