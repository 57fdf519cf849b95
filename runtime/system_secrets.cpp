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
  std::shared_ptr<SecretKeeper> secrets;
  std::chrono::seconds refresh;
  DatabaseUrl database;
  std::function<std::string()> current_url;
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
      follow_login();
      on_trouble(unread.empty() ? "" : unread.front());
    } catch (const std::runtime_error& e) {
      on_trouble(e.what());
    }
  }

  void follow_login() {
    const auto url = current_url();
    if (url == database.text()) return;
    pg_connect_plainly(url);  // sessions keep their login until the new one works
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

std::string System::Impl::current_database_url() const {
  const Secret& source = config.database.source;
  const Secret latest = source.latest();
  const auto& url = latest.reveal() == source.reveal() ? config.database.url : latest.reveal();
  const auto login = config.secrets->has_store() ? config.secrets->store().database_login() : std::nullopt;
  return login ? with_login(url, login->user, login->password) : url;
}

void System::Impl::start_secret_watch() {
  const SecretWatch watch{
      .secrets = config.secrets,
      .refresh = config.vault.refresh,
      .database = database_url,
      .current_url = [this] { return postgres ? database_url.text() : current_database_url(); },
      .on_trouble =
          [this](const std::string& why) {
            metrics.secrets_readable(why.empty());
            if (why == secrets_trouble.get()) return;
            secrets_trouble.set(why);
            why.empty() ? log_info("secrets_read_again") : log_warning("secrets_not_read", {{"why", why}});
          }};
  supervised(ActorKind::secret_watch, [watch](caf::event_based_actor* self) {
    return self->spawn<caf::detached>(secret_watch, watch);
  });
}
}  // namespace settled
