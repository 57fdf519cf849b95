#include "storage/cluster/pg_roster.hpp"

#include "storage/pg/pg_ownership.hpp"
#include "text/json/json_text.hpp"

#include <pqxx/pqxx>

namespace settled {
namespace {
pqxx::result run_alone(PgConnection& db, const std::string& sql, const auto&... values) {
  return pqxx::nontransaction(db).exec_params(sql, values...);
}
}  // namespace

PgRoster::PgRoster(const DatabaseUrl& url, const std::string& process, std::string address,
                   MoneySettings settings)
    : db_(pg_connect(url)), address_(std::move(address)), settings_(std::move(settings)) {
  run_alone(*db_, "set synchronous_commit = off");
  run_alone(*db_, "select pg_advisory_lock_shared($1, hashtext($2))", renewer_lock_class, process);
}

PgRoster::~PgRoster() = default;

bool PgRoster::outdated() const { return db_->outdated(); }
bool PgRoster::has_tables() {
  return !run_alone(*db_, "select to_regclass('cluster_lease')")[0][0].is_null();
}

// A setting that only one of two versions has is not compared.
LeaseSight PgRoster::look() {
  const auto rows = run_alone(
      *db_,
      "select term, renewals, address, successor, exists (select " + from_locks_of(renewer_lock_class) +
          " and objid = hashtext(split_part(owner, '/', 1))::oid), owner = '' and exists (select " +
          from_locks_of(writer_lock_class) + R"(),
        (select max(number) from schema_migrations), revision,
        array_to_string(array(select key from jsonb_each($1::jsonb) where value <> settings -> key order by key limit 8), ', '),
        current_setting('synchronous_standby_names') <> '', (extract(epoch from clock_timestamp()) * 1000000)::bigint
      from cluster_lease)",
      settings_.digests);
  const auto row = rows.at(0);
  return {.term = row[0].as<std::int64_t>(),
          .renewals = row[1].as<std::int64_t>(),
          .address = row[2].c_str(),
          .successor = row[3].c_str(),
          .renewer_is_there = row[4].as<bool>(),
          .writer_is_there = row[5].as<bool>(),
          .schema = row[6].as<int>(),
          .revision = row[7].as<int>(),
          .other_settings = row[8].c_str(),
          .synchronous = row[9].as<bool>(),
          .database_time = row[10].as<Micros>()};
}

// Terms follow the clock, so that a restored database does not give one out again.
std::optional<Term> PgRoster::claim(const LeaseSight& sight, const std::string& owner) {
  const auto rows = run_alone(*db_, R"(
      with claimed as (
        update cluster_lease set term = greatest(term + 1, (extract(epoch from now()) * 1000)::bigint), owner = $3, address = $4,
                                 successor = ''
        where term = $1 and renewals = $2 returning term, open_breakers)
      select term, name from claimed left join jsonb_array_elements_text(open_breakers) name on true)",
                              sight.term, sight.renewals, owner, address_);
  if (rows.empty()) return std::nullopt;
  Term term{rows[0][0].as<std::int64_t>(), owner};
  for (const auto& row : rows)
    if (!row[1].is_null()) term.open_breakers.emplace_back(row[1].c_str());
  return term;
}

void PgRoster::publish_settings(const Term& term) {
  run_alone(*db_, R"(
      update cluster_lease set revision = greatest(revision, $2), settings = $3
      where owner = $1 and (revision < $2 or settings <> $3))",
            term.owner, settings_.revision, settings_.digests);
}

bool PgRoster::renew(const Term& term) {
  return run_alone(*db_,
                   "update cluster_lease set renewals = renewals + 1, open_breakers = $2 where owner = $1",
                   term.owner, json_strings(term.open_breakers))
             .affected_rows() == 1;
}

void PgRoster::depose_others(const Term& term) {
  try {
    end_sessions_of_others(*db_, term.owner);
  } catch (const pqxx::insufficient_privilege&) {
    // Those of a dead process end by themselves. For the others, the start of the term names the remedy.
  }
}

void PgRoster::release(const Term& term, const std::string& successor) {
  run_alone(*db_,
            "update cluster_lease set renewals = renewals + 1, owner = '', address = '', successor = $2 "
            "where owner = $1",
            term.owner, successor);
}

void PgRoster::ask_for_lease() {
  run_alone(*db_, "update cluster_lease set successor = $1 where successor = '' and owner <> ''", address_);
}

void PgRoster::report(const NodeView& self) {
  run_alone(*db_, R"(
      with forgotten as (delete from cluster_nodes where address <> $1 and seen_at < now() - interval '1 hour')
      insert into cluster_nodes(address, name, version, schema, may_own, trouble, phrase, lag, seen_at)
      values ($1, $2, $3, $4, $5, $6, $7, $8, now())
      on conflict (address) do update
      set (name, version, schema, may_own, trouble, phrase, lag, seen_at) = ($2, $3, $4, $5, $6, $7, $8, now()))",
            address_, self.name, self.version, self.schema, self.may_own, self.trouble.in(Lang::en),
            self.trouble.stored(), self.lag);
}

void PgRoster::leave() { run_alone(*db_, "delete from cluster_nodes where address = $1", address_); }

std::vector<NodeView> PgRoster::nodes() {
  std::vector<NodeView> all;
  for (const auto& row : run_alone(*db_, R"(
      select n.address, name, version, schema, may_own, trouble, phrase, lag, seen_at < now() - interval '4 s', n.address = l.address,
             (extract(epoch from seen_at) * 1000000)::bigint
      from cluster_nodes n, cluster_lease l order by name, n.address)"))
    all.push_back({.address = row[0].c_str(),
                   .name = row[1].c_str(),
                   .version = row[2].c_str(),
                   .schema = row[3].as<int>(),
                   .may_own = row[4].as<bool>(),
                   .trouble = Text::from_stored(row[6].c_str()).value_or(verbatim(row[5].c_str())),
                   .lag = row[7].as<std::int64_t>(),
                   .role = row[8].as<bool>()   ? NodeRole::away
                           : row[9].as<bool>() ? NodeRole::owner
                                               : NodeRole::standby,
                   .seen_at = row[10].as<Micros>()});
  return all;
}

// replay_lag stands still while a standby says nothing.
std::vector<ReplicaView> PgRoster::replicas() {
  std::vector<ReplicaView> all;
  for (const auto& row : run_alone(*db_, R"(
      select application_name, sync_state, (pg_current_wal_lsn() - replay_lsn)::bigint,
             (extract(epoch from greatest(replay_lag, now() - reply_time - interval '10 s')) * 1000)::bigint
      from pg_stat_replication where state is distinct from 'backup' order by 1)"))
    all.push_back({row[0].c_str(), row[1].c_str(), row[2].as<std::int64_t>(0),
                   std::max<std::int64_t>(0, row[3].as<std::int64_t>(0))});
  return all;
}
}  // namespace settled
