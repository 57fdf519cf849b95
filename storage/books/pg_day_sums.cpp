#include "storage/books/pg_day_sums.hpp"

#include "security/digest.hpp"
#include "storage/check/pg_seals.hpp"
#include "storage/check/pg_verify.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/pg/pg_results.hpp"
#include "text/encoding/hex.hpp"

#include <fmt/format.h>

#include <set>

namespace settled {
namespace {
constexpr const char* ledger_account =
    "a.currency, a.kind, case when a.kind in ('wallet','vostro') then '00000000-0000-0000-0000-000000000000' "
    "else a.id end";
constexpr const char* first_unsealed =
    "1 + coalesce((select number from seals where sealed_at is not null order by number desc limit 1), 0)";

/// The same as Turnover::add_entry.
std::string summed(const std::string& entries) {
  return fmt::format(R"(
    select (e.at at time zone 'UTC')::date as day, {} as account_id, sum(greatest(e.amount, 0)) as debits, sum(greatest(-e.amount, 0)) as credits,
           coalesce(sum(least(balance_after + amount, 0) - least(balance_after, 0)) filter (where kind in ('wallet','vostro')), 0) as overdrawn
    from ({}) e join accounts a on a.id = e.account_id group by 1, 2, 3, 4)",
                     ledger_account, entries);
}

/// One statement, because a seal may come between two. Days before `end` that are sealed need no entries.
std::string all_sums(const std::string& end = "infinity") {
  return fmt::format(R"(
    table day_sums union all select * from ({} offset 0) unsealed
    where not exists (select from seals where number = {} - 1 and last_at >= '{}'))",
                     summed(entries_of_periods(first_unsealed)), first_unsealed, end);
}
}  // namespace

std::string entries_of_periods(const std::string& first, int last) {
  return fmt::format(R"(
    select e.* from (select account_id, version_before, version from seal_balances where seal >= {} {}) b, lateral (
      select * from ledger_entries where account_id = b.account_id and version > b.version_before and version <= b.version offset 0) e)",
                     first,
                     last != 0 ? fmt::format("and seal <= {}", last)
                               : fmt::format("and seal <= (select max(number) from seals) union all select "
                                             "account_id, version_before, version from {}",
                                             accounts_changed_since_period));
}

void keep_day_sums(pqxx::transaction_base& tx, int period, const DaySums* sums) {
  std::string rows = sums ? "" : summed(entries_of_periods(std::to_string(period), period));
  if (sums)
    for (const auto& [key, sum] : *sums) {
      const auto& [day, account] = key;
      rows += fmt::format("{} ('{}', '{}', '{}', '{}', {}, {}, {})", rows.empty() ? "values" : ",",
                          to_string(day), account.currency.code(), to_string(account.kind),
                          to_string(account.id.uuid), sum.debits, sum.credits, sum.overdrawn);
    }
  if (rows.empty()) return;
  tx.exec0("insert into day_sums as k " + rows + R"( on conflict (day, currency, kind, account_id) do update
    set debits = k.debits + excluded.debits, credits = k.credits + excluded.credits, overdrawn = k.overdrawn + excluded.overdrawn)");
}

DaySums read_day_sums(pqxx::transaction_base& tx, Days days, DayOf day_of) {
  const auto moved = fmt::format(R"(
    union all select moved.day, {}, sign * greatest(amount, 0), sign * greatest(-amount, 0), 0
    from backdated_lines l join accounts a on a.id = l.account_id, lateral (values (l.day, 1), ((l.at at time zone 'UTC')::date, -1)) moved(day, sign))",
                                 ledger_account);
  const auto query =
      fmt::format(R"(
    select greatest(day, $1::date - 1), currency, kind, account_id, sum(debits), sum(credits), sum(overdrawn)
    from ({} {}) sums where day <= $2::date group by 1, 2, 3, 4 having sum(debits + credits) <> 0)",
                  all_sums(rfc3339(utc_end_of(days.last))), day_of == DayOf::figures ? moved : "");
  DaySums sums;
  for (const auto& row : tx.exec_params(query, to_string(days.first), to_string(days.last))) {
    const LedgerAccount account{
        *currency_from(row[1].c_str()), account_kind_from(row[2].c_str()).value(), {uuid_in(row[3])}};
    sums[{date_from(row[0].c_str()).value(), account}] = {
        total_from(row[4].c_str()), total_from(row[5].c_str()), total_from(row[6].c_str())};
  }
  return sums;
}

void expect_sums_of(pqxx::transaction_base& tx, Date day) {
  if (!tx.exec_params("select from installation where sums_carried_on >= $1::date", to_string(day)).empty())
    throw InArchive();
}

std::string read_figures(pqxx::transaction_base& tx, Date last) {
  std::set<std::string> lines;  // in an order that no later release changes
  for (const auto& [key, sum] : read_day_sums(tx, {last + std::chrono::days(1), last}, DayOf::figures))
    lines.insert(fmt::format("{} {} {} {}\n", key.second.currency.code(), Chart().path_of(key.second),
                             sum.debits, sum.credits));
  return hex_of(sha256(fmt::to_string(fmt::join(lines, ""))));
}

std::string day_sums_against_balances() {
  return fmt::format(R"(
    select concat_ws(' ', currency, kind, account_id), 'balance ' || sum(balance), 'sums by day of ' || sum(summed)
    from (select {0} as account_id, balance, 0 as summed, case when kind in ('wallet','vostro') then least(balance, 0) else 0 end as overdrawn from accounts a
          union all select currency, kind, account_id, 0, (debits - credits) * {1}, overdrawn from ({2}) a) both_ways
    group by currency, kind, account_id having sum(balance) <> sum(summed) or sum(overdrawn) <> 0)",
                     ledger_account, sign_of_debit, all_sums());
}

std::string day_sums_against_entries() {
  return fmt::format(R"(
    select concat_ws(' ', day, currency, kind, account_id), 'the sums of its entries', sum(sign * debits) || ' more debits, ' || sum(sign * credits) || ' more credits'
    from (select 1 as sign, * from ({}) kept union all select -1, * from ({}) counted) both_ways
    where day > all(select (last_at at time zone 'UTC')::date from archive_end)
    group by day, currency, kind, account_id having sum(sign * debits) <> 0 or sum(sign * credits) <> 0 or sum(sign * overdrawn) <> 0)",
                     all_sums(), summed("table ledger_entries"));
}
}  // namespace settled
