// What a node without the ledger writer reads to answer clients by itself, in one session.
#pragma once
#include "domain/records/record.hpp"
#include "messages/cluster.hpp"
#include "storage/database_url.hpp"
#include "storage/webhooks/pg_webhook_store.hpp"

#include <map>
#include <optional>

namespace settled {
class PgConnection;

/// All functions throw what libpqxx throws.
class PgFollower {
 public:
  explicit PgFollower(const DatabaseUrl& url);
  ~PgFollower();

  bool outdated() const;

  struct Head {
    std::int64_t last_event = 0;
    std::string installation;           // its whole row, to notice a change
    std::int64_t webhook_versions = 0;  // their sum, likewise
  };
  Head head();
  /// Nothing if they are as at the last call.
  std::optional<Records> records();
  /// Returns the webhooks that are removed or switched off, and those that were moved since the last call.
  std::vector<WebhookEnd> ended_webhooks();
  /// For SessionTable::share. Those that were opened before `oldest` are removed.
  std::optional<BrowserSessions> exchange(const SessionChanges& changes, Micros oldest);

 private:
  std::unique_ptr<PgConnection> db_;
  std::optional<std::string> records_seen_, sessions_seen_;
  std::map<WebhookId, std::string> addresses_seen_;
};
}  // namespace settled
