#include "storage/installation.hpp"

#include "storage/pg/pg_connect.hpp"

#include <pqxx/pqxx>

#include <algorithm>

namespace settled {
namespace {
constexpr std::string_view just_restored =
    "This is a restored backup, and settled has not started on it yet.";
}  // namespace

Installation read_installation(const std::string& database_url) {
  const auto db = pg_connect(database_url);
  pqxx::work tx(*db);
  const auto row = tx.exec1("select id::text, quarantine from installation");
  Installation books{.id = row[0].c_str(), .restored = row[1].c_str() == just_restored};
  for (const auto& writer : tx.exec("select last_seq, last_hash from ledger_writers where writer = 0")) {
    books.last_event = writer[0].as<std::int64_t>();
    const pqxx::binarystring hash(writer[1]);
    std::copy_n(hash.begin(), std::min(hash.size(), books.last_hash.size()), books.last_hash.begin());
  }
  for (const auto& event : tx.exec_params(
           "select (extract(epoch from at) * 1000000)::bigint from events where stream = 0 and seq = $1",
           books.last_event))
    books.last_event_at = event[0].as<Micros>();
  return books;
}

bool has_event(const std::string& database_url, std::int64_t number, const Digest& hash) {
  const auto db = pg_connect(database_url);
  pqxx::work tx(*db);
  return !tx.exec_params(
                "select from events where stream = 0 and seq = $1 and hash = $2 union all select from "
                "archive_end where last_seq > $1",
                number, pqxx::binarystring(hash.data(), hash.size()))
              .empty();
}

void note_quarantine(const std::string& database_url, const std::string& why) {
  const auto db = pg_connect(database_url);
  pqxx::nontransaction(*db).exec_params("update installation set quarantine = $1 where quarantine <> $1",
                                        why);
}

void note_restore(const std::string& database_url) {
  note_quarantine(database_url, std::string(just_restored));
}
}  // namespace settled
