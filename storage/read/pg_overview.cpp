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

std::string ordered_within(TimeRange time) {
  return ids_around("id", time) + " and " + in_period("created_at", time);
}

std::string sums_seen_by(pqxx::transaction_base& tx, const ListSettlements& visible, TimeRange time) {
  return sums_by_minute(
      fmt::format("(select * from settlement_transactions where {} and {})", ordered_within(time),
                  seen_by_participant(tx.quote(visible.only_bank), tx.quote(visible.only_owner))));
}

constexpr const char* settles_merchant =
    "exists (select from merchant_settlements m where m.payout = s.payout)";

/// A merchant's settlement moves sales that were counted before. These rows take it out of other sums again,
/// and leave its fee in.
std::string less_settlements(pqxx::transaction_base& tx, const ListSettlements& visible, TimeRange time) {
  // A part may go to another bank some days after its settlement was made.
  const auto parts = fmt::format(R"((
    select s.* from merchant_settlements m, lateral (select * from settlement_transactions where payout = m.payout offset 0) s
    where {0} and {1} in ('', m.merchant) and {2}))",
                                 ids_around("m.payout", {time.from - one_week, time.to}),
                                 tx.quote(visible.only_owner), in_period("s.created_at", time));
  auto sums = sums_by_minute(parts);
  // Only the sums of the whole institution include archived payments.
  if (visible.only_owner.empty())
    sums += " union all select * from archived_merchant_sums where " + in_period("created", time);
  return " union all select ended, created, bank, connector, kind, flow, status, outcome, currency, -count, "
         "-amount, -moved, 0 from (" +
         sums + ") settlements";
}

/// No sums are kept for participants, so each payment is a row. One between two of them counts for both.
std::string payments_of_participants(TimeRange time) {
  return fmt::format(R"(
    select participant, currency, flow, counts as count, counts * amount as amount, finalized_at as ended, case status when 'COMPLETED' then fee else 0 end as fees,
           case when status = 'COMPLETED' then 'completed' when failure_code not in ('', 'cancelled') then 'failed' end as outcome
    from settlement_transactions s, lateral (values (owner), (case status when 'COMPLETED' then nullif(payee_owner, owner) end)) p(participant),
         lateral (select (s.payout is null or not {})::int) as sale(counts)
    where (owner <> '' or payee_owner <> '') and participant <> '' and {})",
                     settles_merchant, ordered_within(time));
}

/// The columns that `figures_from` reads, after the currency and one more.
std::string figure_columns() {
  const auto forward = [](const FlowRow& row) {
    return !row.gives_back && row.kind != OrderKind::reversal && row.kind != OrderKind::own_transfer;
  };
  // Of a payment with two legs, the one that arrives is counted, with the fee that was taken out of it.
  const auto arrived = "outcome = 'completed' and " + flow_where([&](const FlowRow& row) {
                         return forward(row) && row.transit != ViaTransit::in;
                       });
  return fmt::format(R"(
    sum(count) filter (where {0}), sum(count) filter (where outcome in ('failed', 'expired') and {1}), sum(count) filter (where ended is null and {1}),
    coalesce(sum(amount + case flow when 'operator_payout' then fees else 0 end) filter (where {0}), 0) as volume, sum(fees))",
                     arrived, flow_where(forward));
}

Overview::Sums figures_from(const pqxx::row& row, Currency currency) {
  return {row[2].as<std::int64_t>(0), row[3].as<std::int64_t>(0), row[4].as<std::int64_t>(0),
          decimal(row[5].c_str(), currency), decimal(row[6].c_str(), currency)};
}

std::string sums_of_day(pqxx::transaction_base& tx, const ReadOverview& q) {
  const TimeRange day{q.day, q.day + one_day};
  const Micros noon = q.day + one_day / 2;  // the sums of a whole day have no hours
  if (q.visible.only_owner.empty())
    return sums_between(tx, SumsBy::creation, day.from, noon) + " union all " +
           sums_between(tx, SumsBy::creation, noon, day.to);
  return sums_seen_by(tx, q.visible, day);
}

void add_money_in_and_out(pqxx::transaction_base& tx, const ReadOverview& q, Overview& overview) {
  const auto comes_in = flow_where(
      [](const FlowRow& row) { return row.kind == OrderKind::collection && row.transit == ViaTransit::no; });
  const auto goes_out = flow_where(
      [](const FlowRow& row) { return row.kind != OrderKind::collection && row.transit == ViaTransit::no; });
  for (const auto& row : tx.exec(fmt::format(R"(
         select currency, coalesce(sum(money_in), 0), coalesce(sum(money_out), 0) from (
           select currency, case when payee_owner = {0} or owner = {0} and {1} then amount end,
                  case when owner = {0} and {2} and (payout is null or not {3}) then amount end
           from settlement_transactions s where {4} and (owner = {0} or payee_owner = {0}) and status = 'COMPLETED'
         union all
           select sale.currency, 0, reversal.amount
           from payment_facts reversal, lateral (select * from settlement_transactions where id = reversal.settlement_id offset 0) sale
           where reversal.kind = 'credited' and {5} and sale.kind = 'collection' and sale.owner = {0}
         ) moved(currency, money_in, money_out) group by 1)",
                                             tx.quote(q.visible.only_owner), comes_in, goes_out,
                                             settles_merchant, ordered_within({q.day, q.day + one_day}),
                                             in_period("reversal.at", {q.day, q.day + one_day})))) {
    const Currency currency = *currency_from(row[0].c_str());
    overview.currencies[currency].money_in = decimal(row[1].c_str(), currency);
    overview.currencies[currency].money_out = decimal(row[2].c_str(), currency);
  }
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
  Overview overview;
  for (const auto& row : tx.exec(fmt::format(
           R"(
         select currency, hour, {} from ({}) sums, date_bin('1 hour', created, 'epoch') as hour where {} group by currency, rollup (hour))",
           figure_columns(), sums_of_day(tx, q) + less_settlements(tx, q.visible, {q.day, q.day + one_day}),
           flow_in(q.visible.flows)))) {
    const Currency currency = *currency_from(row[0].c_str());
    auto& found = overview.currencies[currency];
    const std::string hour = row[1].c_str();
    (hour.empty() ? found.day : found.hours[micros_from(hour)]) = figures_from(row, currency);
  }
  if (!q.visible.only_owner.empty()) add_money_in_and_out(tx, q, overview);
  if (q.with_balances) add_balances(tx, q, overview);
  return overview;
}

Volumes read_volumes(pqxx::transaction_base& tx, const ReadVolumes& q) {
  using By = ReadVolumes::By;
  const bool is_kept = q.by != By::participant && q.visible.only_owner.empty();
  if (!is_kept && q.days.from <= end_of_archive(tx).at) throw InArchive();
  const auto sums = q.by == By::participant
                        ? payments_of_participants(q.days)
                        : (is_kept ? sums_between(tx, SumsBy::creation, q.days.from, q.days.to)
                                   : sums_seen_by(tx, q.visible, q.days)) +
                              less_settlements(tx, q.visible, q.days);
  const char* group = q.by == By::day    ? "to_char(created at time zone 'UTC', 'YYYY-MM-DD')"
                      : q.by == By::bank ? "coalesce(nullif(bank, ''), connector)"
                                         : "participant";
  Volumes volumes;
  for (const auto& row : tx.exec(fmt::format(
           "select currency, {}, {} from ({}) sums where {} group by 1, 2 order by 1, {}", group,
           figure_columns(), sums, flow_in(q.visible.flows), q.by == By::day ? "2" : "volume desc, 2"))) {
    const Currency currency = *currency_from(row[0].c_str());
    volumes.rows.push_back({currency, row[1].c_str(), figures_from(row, currency)});
  }
  return volumes;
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
