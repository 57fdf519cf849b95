// SECRET WATCH: renews our access to Vault, reads secrets again, and replaces the login of the database.
//
// Spawned by   runtime/, one per process, on a thread of its own: no payment waits for Vault.
// Remembers    when the secrets are due, and what could not be read.
#include "runtime/system_impl.hpp"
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

void System::Impl::start_secret_watch() {
  const SecretWatch watch{
      .secrets = config.secrets,
      .refresh = config.vault.refresh,
      .databases = {{process.database_url, config.database}, {process.replica_url, config.cluster.replica}},
      .current_url = std::bind_front(&Process::current_url_of, &process),
      .on_trouble = [this](const std::string& why) {
        metrics.secrets_readable(why.empty());
        if (why == process.secrets_trouble.get()) return;
        process.secrets_trouble.set(why);
        why.empty() ? log_info("secrets_read_again") : log_warning("secrets_not_read", {{"why", why}});
      }};
  supervised(ActorKind::secret_watch, [watch](caf::event_based_actor* self) {
    return self->spawn<caf::detached>(secret_watch, watch);
  });
}
}  // namespace settled
