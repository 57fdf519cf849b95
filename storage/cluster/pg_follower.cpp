#include "storage/cluster/pg_follower.hpp"

#include "domain/digest.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/webhooks/pg_webhook_rows.hpp"
#include "storage/write/pg_decision_reader.hpp"
#include "text/encoding/hex.hpp"

#include <utility>

namespace settled {

PgFollower::PgFollower(const DatabaseUrl& url) : db_(pg_connect(url)) {
  pqxx::nontransaction(*db_).exec0("set synchronous_commit = local");
}

PgFollower::~PgFollower() = default;

bool PgFollower::outdated() const { return db_->outdated(); }

PgFollower::Head PgFollower::head() {
  const auto row = pqxx::nontransaction(*db_).exec1(
      "select (select last_seq from ledger_writers where writer = 0), i::text, (select sum(version) from "
      "webhooks) from installation i");
  return {row[0].as<std::int64_t>(0), row[1].c_str(), row[2].as<std::int64_t>(0)};
}

std::optional<Records> PgFollower::records() {
  pqxx::nontransaction session(*db_);
  const auto count =
      session.exec1("select count(*) from records")[0].as<std::string>();  // they are only added
  if (std::exchange(records_seen_, count) == count) return std::nullopt;
  return read_all_records(session);
}

std::vector<WebhookEnd> PgFollower::ended_webhooks() {
  std::vector<WebhookEnd> ends;
  for (const Webhook& one : webhooks_from(pqxx::nontransaction(*db_).exec("select * from webhooks"))) {
    std::string& address = addresses_seen_.try_emplace(one.id, one.url).first->second;
    const bool has_moved = std::exchange(address, one.url) != one.url;
    const bool removed = one.state == WebhookState::removed;
    if (has_moved || removed || one.state == WebhookState::disabled)
      ends.push_back({one.id, one.version, removed});
  }
  return ends;
}

std::optional<BrowserSessions> PgFollower::exchange(const SessionChanges& changes, Micros oldest) {
  pqxx::nontransaction session(*db_);
  const auto write = [&](const char* sql, const auto&... values) {
    session.exec_params0(sql, values...);
    sessions_seen_.reset();
  };
  if (!changes.opened.empty()) write("delete from browser_sessions where opened_at < $1", oldest);
  for (const auto& [cookie, one] : changes.opened)
    write(
        "insert into browser_sessions(session, key, opened_at, used_at) values ($1, $2, $3, $4) on conflict "
        "do nothing",
        hex_of(cookie), hex_of(one.key), one.opened_at, one.used_at);
  for (const auto& [cookie, one] : changes.used)
    write("update browser_sessions set used_at = greatest(used_at, $2) where session = $1", hex_of(cookie),
          one.used_at);
  for (const Digest& cookie : changes.closed)
    write("delete from browser_sessions where session = $1", hex_of(cookie));

  const auto sum = session.exec1("select sum(used_at) from browser_sessions")[0].as<std::string>("");
  if (std::exchange(sessions_seen_, sum) == sum) return std::nullopt;
  BrowserSessions all;
  for (const auto& row : session.exec("select session, key, opened_at, used_at from browser_sessions"))
    all[digest_from(row[0].c_str()).value()] = {digest_from(row[1].c_str()).value(), row[2].as<Micros>(),
                                                row[3].as<Micros>()};
  return all;
}
}  // namespace settled
