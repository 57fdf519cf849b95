#include "storage/connectors/pg_exchanges.hpp"

#include "storage/pg/pg_copy.hpp"
#include "text/catalogue/decisions.hpp"

namespace settled {
namespace {
std::vector<BankExchange> exchanges_in(const pqxx::result& rows) {
  std::vector<BankExchange> all;
  all.reserve(rows.size());
  for (const auto& row : rows)
    all.push_back({.id = row["id"].as<std::int64_t>(),
                   .at = micros_from(row["created_at"].c_str()),
                   .took = row["duration_us"].as<Micros>(),
                   .connector = row["connector"].c_str(),
                   .operation = row["operation"].c_str(),
                   .settlement = {uuid_from(row["settlement_id"].c_str()).value_or(Uuid{})},
                   .trace_id = row["trace_id"].c_str(),
                   .outcome = row["outcome"].c_str(),
                   .code = row["error_code"].c_str(),
                   .http_status = row["http_status"].as<int>(0),
                   .request_line = row["request_line"].c_str(),
                   .request = row["request"].c_str(),
                   .response = row["response"].c_str()});
  return all;
}
}  // namespace

void write_exchanges(PgConnection& db, const std::vector<BankExchange>& exchanges) {
  CopyIn rows(db.handle(),
              "bank_connector_logs(created_at, duration_us, settlement_id, http_status, connector, "
              "operation, trace_id, outcome, error_code, request_line, request, response)");
  for (const BankExchange& one : exchanges) {
    rows.text(rfc3339(one.at))
        .number(one.took)
        .text_or_null(one.settlement ? to_string(one.settlement.uuid) : "");
    rows.number(one.http_status == 0 ? std::nullopt : std::optional(one.http_status));
    rows.text(one.connector).text(one.operation).text(one.trace_id).text(one.outcome).text(one.code);
    rows.text(one.request_line).text(one.request).text(one.response).end_row();
  }
  rows.flush();
}

std::size_t purge_exchanges(pqxx::transaction_base& tx, Micros before, bool also_of_payments) {
  // It looks only at the oldest rows of each connector, so it needs no index by time.
  return tx
      .exec_params(R"(
      delete from bank_connector_logs where ctid = any(array(
        select oldest.place from bank_connectors_registry c,
          lateral (select ctid as place, created_at from bank_connector_logs
                   where connector = c.name and ($2 or settlement_id is null) order by id limit 2000) oldest
        where oldest.created_at < $1)))",
                   rfc3339(before), also_of_payments)
      .affected_rows();
}

ExchangePage read_exchanges(pqxx::transaction_base& tx, const ListExchanges& q) {
  if (tx.exec_params("select from bank_connectors_registry where name = $1", q.connector).empty())
    return {.refusal = {Errc::not_found, "path:name", say_decision("no_such_connector", q.connector)}};
  ExchangePage page{
      exchanges_in(tx.exec_params("select * from bank_connector_logs where connector = $1 and ($2::bigint = "
                                  "0 or id < $2) order by id desc limit $3",
                                  q.connector, q.before, q.limit + 1))};
  if (page.items.size() > static_cast<std::size_t>(q.limit)) {
    page.items.pop_back();
    page.next = page.items.back().id;
  }
  return page;
}

ExchangeSums sum_exchanges(pqxx::transaction_base& tx, const SumExchanges& q) {
  ExchangeSums sums;
  for (const auto& row : tx.exec_params(R"(
      select operation, count(*), count(*) filter (where outcome in ('unknown', 'not_sent')), min(created_at),
             percentile_disc(0.5) within group (order by duration_us),
             percentile_disc(0.95) within group (order by duration_us)
      from (select * from bank_connector_logs where connector = $1 order by id desc limit $2) newest
      where created_at > now() - interval '1 day' group by 1 order by 1)",
                                        q.connector, SumExchanges::calls_max))
    sums.operations.push_back({row[0].c_str(), row[1].as<std::int64_t>(), row[2].as<std::int64_t>(),
                               micros_from(row[3].c_str()), row[4].as<Micros>(), row[5].as<Micros>()});
  return sums;
}

std::vector<BankExchange> exchanges_of(pqxx::transaction_base& tx, Uuid settlement, bool successors) {
  return exchanges_in(tx.exec_params(R"(
      with recursive chain(id) as (
        select $1::uuid union all
        select s.id from chain join settlement_transactions s on s.parent = chain.id where $2),
      calls as (select * from bank_connector_logs where settlement_id = any(array(select id from chain)))
      (select * from calls order by id limit 50) union (select * from calls order by id desc limit 50)
      order by id)",
                                     to_string(settlement), successors));
}
}  // namespace settled
