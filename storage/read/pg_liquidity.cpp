// The facts from which domain/liquidity.hpp foresees.
#include "domain/bank.hpp"
#include "storage/books/pg_own_transfers.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/read/pg_office.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/rows/pg_settlement_row.hpp"

namespace settled {
namespace {
constexpr const char* moved_by_hour = R"(
  select account_id, date_bin('1 hour', minute, 'epoch'), least(sum(came_in), $2), least(sum(went_out), $2)
  from (table seal_movements union all table treasury_movements) moved where minute >= $1 group by 1, 2)";

/// Orders that wait without a hold, and the rows of approved files that are not sent. Of a file that has
/// begun, each operator is taken to have got its share.
constexpr const char* due_without_hold = R"(
  select credit_account, greatest(release_at, $1), least(sum(amount), $2) from settlement_transactions
  where status in ('PENDING', 'VALIDATING') and (kind <> 'own_transfer' or status = 'PENDING') group by 1, 2
  union all
  select a.id, greatest((j.choices::json ->> 'pay_at')::timestamptz, $1), div(t.amount * greatest(row_count - last_row, 0), row_count)
  from bulk_jobs j, json_to_recordset(j.totals::json) t(operator text, amount numeric), lateral (
    select id from accounts where kind = 'nostro' and status = 'open' and bank = t.operator and currency = j.currency order by balance desc limit 1) a
  where j.state in ('APPROVED', 'RUNNING', 'PAUSED'))";

/// `sums` selects a currency, a time and an amount. The fullest treasury account is taken to pay them.
std::string on_paying_account(const std::string& sums) {
  return "select a.id, at, 0, least(amount, $2) from (" + sums + R"() sums(currency, at, amount), lateral (
    select id from accounts where kind = 'treasury' and status = 'open' and currency = sums.currency
    order by external_id = '', balance desc limit 1) a)";
}
}  // namespace

LiquidityFound read_liquidity(pqxx::transaction_base& tx, const ReadLiquidity& q) {
  const Micros sealed_until =
      micros_from(tx.exec1("select coalesce((select last_at from seals where sealed_at is not null order by "
                           "number desc limit 1), 'epoch')")[0]
                      .c_str());
  std::map<std::string, LiquidityFacts> by_id;
  for (const auto& row :
       tx.exec("select " + account_columns +
               " from accounts where (kind = 'nostro' or kind = 'treasury') and status = 'open'")) {
    const Account account = account_from_row(row);
    by_id[to_string(account.id.uuid)] = {.account = account,
                                         .known_from = q.now,
                                         .known_until = sealed_until,
                                         .follows_windows = static_cast<bool>(bic_from(account.bank))};
  }
  const auto for_each_row = [&](const std::string& sql, Micros time, auto take) {
    for (const auto& row : tx.exec_params(sql, rfc3339(time), largest_balance))
      if (const auto facts = by_id.find(row[0].c_str()); facts != by_id.end())
        take(facts->second, micros_from(row[1].c_str()), row);
  };
  const Micros first = q.now - liquidity_weeks * one_week - one_day;
  for_each_row(moved_by_hour, first, [](LiquidityFacts& facts, Micros hour, const pqxx::row& row) {
    facts.hours[hour] = {row[2].as<std::int64_t>(), row[3].as<std::int64_t>()};
    facts.known_from = std::min(facts.known_from, hour);
  });
  for_each_row(due_without_hold, q.now, [](LiquidityFacts& facts, Micros at, const pqxx::row& row) {
    facts.due.push_back({at, row[2].as<std::int64_t>()});
  });
  for_each_row(on_paying_account(
                   "select currency, date_bin('1 hour', at, 'epoch'), sum(amount) from merchant_settlements "
                   "where payout >= " +
                   id_at(first) + " and at >= $1 group by 1, 2"),
               first, [](LiquidityFacts& facts, Micros hour, const pqxx::row& row) {
                 facts.hours_of_merchants[hour].went_out = row[3].as<std::int64_t>();
               });
  for_each_row(on_paying_account(
                   "select currency, greatest(pays_at, $1), sum(amount) from merchant_dues group by 1, 2"),
               q.now, [](LiquidityFacts& facts, Micros at, const pqxx::row& row) {
                 facts.due_to_merchants.push_back({at, row[3].as<std::int64_t>()});
               });
  for (const OwnTransfer& transfer : read_own_transfers(tx, SettlementId{}))
    if (const auto facts = by_id.find(to_string(transfer.to().uuid)); facts != by_id.end())
      facts->second.incoming = std::min(largest_balance, facts->second.incoming + transfer.committed());
  LiquidityFound found;
  for (auto& [id, facts] : by_id) found.accounts.push_back(std::move(facts));
  return found;
}
}  // namespace settled
