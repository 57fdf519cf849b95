#include "storage/connectors/connector_registry.hpp"

#include "storage/pg/pg_columns.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "storage/pg/spare_sessions.hpp"

namespace settled {
namespace {
void register_one(pqxx::work& tx, const RegisteredConnector& c) {
  const std::string columns =
      "type, idempotent, status_by_reference, notfound_final_after, source, status, priority, config, "
      "circuit_breaker_state, address, moved_at";
  const auto values =
      "$2::text, $3::bool, $4::bool, $5::bigint * interval '1 millisecond', $6::text, $7::text, $8::int, "
      "$9::jsonb, $10::text, $11::text, " +
      time_param(12);
  const auto insert = "insert into bank_connectors_registry(name, " + columns + ") values ($1, " + values +
                      ") on conflict do nothing";
  const auto update = "update bank_connectors_registry set (" + columns + ") = (" + values +
                      ") where name = $1 and (" + columns + ") is distinct from (" + values + ')';
  const auto final_after_ms = c.capability.not_found_final_after.transform(
      [](std::chrono::milliseconds time) { return time.count(); });
  for (const auto& statement : {insert, update})
    tx.exec_params0(statement, c.name, c.type, c.capability.idempotent_by_reference,
                    c.capability.status_by_reference, final_after_ms, c.source, c.status, c.priority,
                    c.settings, std::string(to_string(c.breaker)), c.address, c.moved_at);
  for (const SecretInUse& secret : c.secrets)
    tx.exec_params0("insert into bank_connector_secrets values ($1, $2, $3, " + time_param(4) + ", " +
                        time_param(5) + ')',
                    c.name, secret.setting, secret.reference, secret.made_at, secret.ends_at);
}
}  // namespace

void register_connectors(const DatabaseUrl& database, const std::vector<RegisteredConnector>& connectors) {
  const auto db = pg_borrow(database);
  pqxx::work tx(*db);
  tx.exec0("delete from bank_connector_secrets");
  std::string names = "''";
  for (const auto& c : connectors) {
    register_one(tx, c);
    names += ',' + tx.quote(c.name);
  }
  tx.exec0(
      "update bank_connectors_registry set status = 'removed', circuit_breaker_state = 'CLOSED' where status "
      "<> 'removed' and name not in (" +
      names + ')');
  tx.exec0(
      "update bank_connectors_registry set live_addresses = live_addresses || address "
      "where status = 'active' and source <> 'sandbox' and address <> all(live_addresses)");
  tx.commit();
}

std::vector<RegisteredConnector> registered_connectors(const DatabaseUrl& database) {
  const auto db = pg_borrow(database);
  std::vector<RegisteredConnector> all;
  for (const auto& row : pqxx::nontransaction(*db).exec("select * from bank_connectors_registry")) {
    auto& one = all.emplace_back(RegisteredConnector{
        .name = row["name"].c_str(),
        .type = row["type"].c_str(),
        .source = row["source"].c_str(),
        .address = row["address"].c_str(),
        .moved_at = row["moved_at"].is_null() ? 0 : micros_from(row["moved_at"].c_str())});
    for (const auto state : {BreakerState::OPEN, BreakerState::HALF_OPEN})
      if (to_string(state) == row["circuit_breaker_state"].c_str()) one.breaker = state;
  }
  return all;
}

std::map<std::string, ConnectorPast> connector_pasts(const DatabaseUrl& database) {
  const auto db = pg_borrow(database);
  std::map<std::string, ConnectorPast> all;
  for (const auto& row : pqxx::nontransaction(*db).exec(
           "select name, version_with_default, reference from bank_connectors_registry "
           "left join unnest(sent_without_payee) reference on true")) {
    ConnectorPast& past = all[row[0].c_str()];
    past.version_with_default = row[1].as<std::int64_t>();
    if (!row[2].is_null()) past.sent_without_payee.emplace(row[2].c_str());
  }
  return all;
}

bool was_live(const DatabaseUrl& database, const std::string& address) {
  const auto db = pg_borrow(database);
  return !pqxx::nontransaction(*db)
              .exec_params(
                  "select from bank_connectors_registry, unnest(live_addresses) live "
                  "where replace(lower(live), ':443', '') = replace(lower($1), ':443', '')",
                  address)
              .empty();
}

void keep_certification(const DatabaseUrl& database, const std::string& connector,
                        const std::string& report) {
  const auto db = pg_borrow(database);
  pqxx::nontransaction(*db).exec_params0(
      "insert into connector_certifications(connector, report) values ($1, $2)", connector, report);
}
std::string last_certification(const DatabaseUrl& database, const std::string& connector) {
  const auto db = pg_borrow(database);
  const auto rows = pqxx::nontransaction(*db).exec_params(
      "select report from connector_certifications where connector = $1 order by at desc limit 1", connector);
  return rows.empty() ? "" : rows[0][0].c_str();
}

}  // namespace settled
