// Sums and balances in the course of time.
#include "storage/history/pg_partitions.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/read/pg_office.hpp"
#include "storage/rows/pg_filter.hpp"
#include "storage/rows/pg_flows.hpp"
#include "storage/rows/pg_kept_sums.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/rows/pg_sums.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
/// Each balance is a binary search in the entries of its account.
constexpr int balances_max = 2'500;

/// Selects currency, moment and sum, at `steps` + 1 moments. `accounts` selects some.
pqxx::result balances_over(pqxx::transaction_base& tx, const std::string& accounts, TimeRange time,
                           int steps) {
  if (time.from <= end_of_archive(tx).at) throw InArchive();
  return tx.exec(fmt::format(R"(
    select currency, at, coalesce(sum((select balance_after from ledger_entries where account_id = b.id and version = b.version)), 0)
    from (select id, currency, at, version_before(id, version, at) as version
          from ({0}) a, (select {1} + ({2} - {1}) * n / {3} as at from generate_series(0, {3}) n) moments offset 0) b
    group by 1, 2)",
                             accounts, moment(time.from), moment(time.to), steps));
}

std::string sums_of_day(pqxx::transaction_base& tx, const ReadOverview& q) {
  const TimeRange day{q.day, q.day + one_day};
  const Micros noon = q.day + one_day / 2;  // the sums of a whole day have no hours
  if (q.visible.only_owner.empty())
    return sums_between(tx, SumsBy::creation, day.from, noon) + " union all " +
           sums_between(tx, SumsBy::creation, noon, day.to);
  return sums_by_minute(
      fmt::format("(select * from settlement_transactions where {} and {} and {})", ids_around("id", day),
                  in_period("created_at", day),
                  seen_by_participant(tx.quote(q.visible.only_bank), tx.quote(q.visible.only_owner))));
}

void add_balances(pqxx::transaction_base& tx, const ReadOverview& q, Overview& overview) {
  const auto& owner = q.visible.only_owner;
  const auto accounts =
      "select id, currency, version from accounts where " +
      (owner.empty()
           ? "kind = 'nostro' or kind = 'treasury'"
           : fmt::format("owner <> '' and owner = {} or kind = 'vostro' and bank = any(spellings({}))",
                         tx.quote(owner), tx.quote(q.visible.only_bank)));
  const int count =
      tx.exec1(fmt::format("select count(*) from ({} limit {}) a", accounts, balances_max))[0].as<int>();
  if (2 * count > balances_max) return;
  for (const auto& row :
       balances_over(tx, accounts, {q.day, q.day + one_day}, 25 * count <= balances_max ? 24 : 1)) {
    const Currency currency = *currency_from(row[0].c_str());
    overview.currencies[currency].balances[micros_from(row[1].c_str())] = decimal(row[2].c_str(), currency);
  }
}
}  // namespace

Overview read_overview(pqxx::transaction_base& tx, const ReadOverview& q) {
  const auto forward = [](const FlowRow& row) { return !row.gives_back && row.kind != OrderKind::reversal; };
  // Of a payment with two legs, the one that arrives is counted, with the fee that was taken out of it.
  const auto arrived = "outcome = 'completed' and " + flow_where([&](const FlowRow& row) {
                         return forward(row) && row.transit != ViaTransit::in;
                       });
  Overview overview;
  for (const auto& row :
       tx.exec(fmt::format(R"(
         select currency, hour, sum(count) filter (where {0}), sum(count) filter (where outcome in ('failed', 'expired') and {1}),
                sum(count) filter (where ended is null and {1}), coalesce(sum(amount + case flow when 'operator_payout' then fees else 0 end) filter (where {0}), 0), sum(fees)
         from ({2}) sums, date_bin('1 hour', created, 'epoch') as hour where {3} group by currency, rollup (hour))",
                           arrived, flow_where(forward), sums_of_day(tx, q), flow_in(q.visible.flows)))) {
    const Currency currency = *currency_from(row[0].c_str());
    auto& found = overview.currencies[currency];
    const std::string hour = row[1].c_str();
    Overview::Sums& sums = hour.empty() ? found.day : found.hours[micros_from(hour)];
    sums = {row[2].as<std::int64_t>(0), row[3].as<std::int64_t>(0), row[4].as<std::int64_t>(0),
            decimal(row[5].c_str(), currency), decimal(row[6].c_str(), currency)};
  }
  if (q.with_balances) add_balances(tx, q, overview);
  return overview;
}

BalanceCourse read_balances(pqxx::transaction_base& tx, const ReadBalances& q) {
  constexpr int steps = 120;
  BalanceCourse course;
  const TimeRange time{std::max(q.time.from, end_of_archive(tx).at + 1), q.time.to};
  for (const auto& row : balances_over(
           tx, "select * from accounts where id = " + tx.quote(to_string(q.account.uuid)), time, steps))
    course.balances[micros_from(row[1].c_str())] = decimal(row[2].c_str(), *currency_from(row[0].c_str()));
  return course;
}
}  // namespace settled
