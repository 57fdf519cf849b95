#include "storage/rows/pg_kept_sums.hpp"

#include "storage/pg/pg_columns.hpp"
#include "storage/rows/pg_period.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <algorithm>

namespace settled {
namespace {
constexpr const char* sum_keys = "ended, created, bank, connector, kind, flow, status, outcome, currency";
constexpr const char* sum_values = "sum(count), sum(amount), sum(moved), sum(fees)";
constexpr const char* newest_seal = "from seals where sealed_at is not null order by number desc limit 1";

/// Selects the settlements that these events have made COMPLETED or FAILED.
std::string ended_by(const std::string& events) {
  return "select s.* from (select subject from events where stream = 0 and kind in ('settlement.completed', "
         "'settlement.failed') and " +
         events + ") e, lateral (select * from settlement_transactions where id = e.subject offset 0) s";
}

std::string sums_by_day(const std::string& sums) {
  return fmt::format(R"(
    select date_bin('1 day', ended, 'epoch') as ended, date_bin('1 day', created, 'epoch') as created, bank, connector, kind, flow, status, outcome,
           currency, sum(count) as count, sum(amount) as amount, sum(moved) as moved, sum(fees) as fees
    from {} group by 1, 2, 3, 4, 5, 6, 7, 8, 9)",
                     sums);
}

/// REQUIRES: the statement calls its table `k`.
std::string or_add_to_sums() {
  return fmt::format(R"(
    on conflict ({}) do update set count = k.count + excluded.count, amount = k.amount + excluded.amount,
                                   moved = k.moved + excluded.moved, fees = k.fees + excluded.fees)",
                     sum_keys);
}

struct Stretch {
  Micros from = 0, to = 0;

  /// Its part that consists of whole units.
  Stretch whole(std::chrono::microseconds unit) const {
    const Micros first = std::min(to, (from + unit.count() - 1) / unit.count() * unit.count());
    return {first, std::max(first, to / unit.count() * unit.count())};
  }
  std::string has(const char* column) const {
    return fmt::format("{0} >= {1} and {0} < {2}", column, moment(from), moment(to));
  }
};

/// The end of a sealed period, or the empty ledger.
struct KeptUntil {
  Micros at = 0;
  std::int64_t seq = 0;
  std::string settlement = id_at(0);
};

/// Selects what became COMPLETED or FAILED after `kept`, and has this time in `column`. Orders after `since`
/// are read in the order of their ids; the older ones are found by their events.
std::string ended_after(pqxx::transaction_base& tx, const KeptUntil& kept, const char* column, Stretch time,
                        Micros since) {
  const std::string older = std::max(kept.settlement, id_at(since));
  const auto events =
      kept.seq == 0
          ? events_between(tx, time.from, time.to)
          : fmt::format("stream = 0 and seq > {} and kind in ('settlement.completed', 'settlement.failed')",
                        kept.seq);
  return fmt::format(R"(
    select * from (
      select * from settlement_transactions where id > {0} and id < {1}
      union all select s.* from (select distinct subject from events where {2} and subject <= {0}) e,
                                lateral (select * from settlement_transactions where id = e.subject offset 0) s) s
    where status in ('COMPLETED', 'FAILED') and {3})",
                     older, id_at(time.to + 1'000), events, time.has(column));
}

std::string spans_of(const char* kind, const std::string& seals) {
  return fmt::format(
      "(select b.* from seal_balances b join accounts a on a.id = b.account_id where a.kind = '{}' and {} "
      "offset 0)",
      kind, seals);
}

std::string groups_that_differ(const char* keys, const char* values, const std::string& counted,
                               const std::string& table) {
  return fmt::format(R"(
    select concat_ws(' ', {0}), coalesce(counted.sums, 'nothing'), coalesce(kept.sums, 'nothing')
    from (select {0}, concat_ws(', ', {1}) as sums from ({2}) r group by {0}) counted
    full join (select {0}, concat_ws(', ', {1}) as sums from {3} group by {0}) kept using ({0})
    where counted.sums is distinct from kept.sums)",
                     keys, values, counted, table);
}
}  // namespace

std::string sums_by_minute(const std::string& settlements) {
  return R"(
    select date_bin('1 minute', s.finalized_at, 'epoch') as ended, date_bin('1 minute', s.created_at, 'epoch') as created,
           coalesce(d.bank, c.bank, '') as bank, s.connector, s.kind, s.flow, s.status,
           case when s.status = 'COMPLETED' then 'completed'
                when s.status in ('FAILED', 'ROLLED_BACK') then
                  case when s.failure_code in ('expired', 'cancelled') then s.failure_code else 'failed' end
                when s.unknown_since is not null then 'in_doubt'
                when s.status in ('EXECUTING', 'CONFIRMING') then 'processing'
                else 'pending' end as outcome,
           s.currency, count(*) as count, sum(s.amount) as amount,
           sum(case when s.status = 'COMPLETED' then coalesce(abs(posting_of(s, coalesce(d.id, c.id))), s.amount)
                    else s.amount end) as moved,
           coalesce(sum(s.fee) filter (where s.status = 'COMPLETED'), 0) as fees
    from )" +
         settlements + R"( s
    left join accounts d on d.id = s.debit_account and d.kind = 'nostro'
    left join accounts c on c.id = s.credit_account and c.kind = 'nostro'
    group by 1, 2, 3, 4, 5, 6, 7, 8, 9)";
}

std::string sums_between(pqxx::transaction_base& tx, SumsBy by, Micros from, Micros to) {
  using namespace std::chrono;
  const char* column = by == SumsBy::end ? "finalized_at" : "created_at";
  const char* kept_column = by == SumsBy::end ? "ended" : "created";
  KeptUntil kept;
  for (const auto& row :
       tx.exec(std::string("select last_at, last_seq, quote_literal(last_settlement) ") + newest_seal))
    kept = {micros_from(row[0].c_str()), row[1].as<std::int64_t>(), row[2].c_str()};
  const Stretch all{from, to != 0 ? to : micros(years(1'000))};
  Stretch by_minute = all.whole(minutes(1));
  if (all.to > kept.at) by_minute.to = all.to;  // all that is kept of its last minute is before its end
  const Stretch by_day = by_minute.whole(days(1));

  auto sql = "select * from seal_day_sums where " + by_day.has(kept_column);
  for (const Stretch edge : {Stretch{by_minute.from, by_day.from}, {by_day.to, by_minute.to}})
    sql += " union all select * from seal_sums where " + edge.has(kept_column);
  const auto add = [&](const std::string& rows) { sql += " union all " + sums_by_minute('(' + rows + ')'); };
  add(ended_after(tx, kept, column, by_minute, from));
  for (const Stretch edge : {Stretch{all.from, by_minute.from}, {by_minute.to, all.to}})
    if (edge.from < edge.to) add(ended_after(tx, {}, column, edge, edge.from));
  const auto unsettled = "select * from settlement_transactions where " + all.has(column);
  add(unsettled + " and status = 'ROLLED_BACK' and finalized_at >= " + moment(from));
  if (by == SumsBy::creation)
    add(unsettled + " and status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING')");
  return sql;
}

bool sums_are_up_to_date(pqxx::transaction_base& tx) {
  return !tx
              .exec(fmt::format(
                  "select from ledger_writers where writer = 0 and last_seq < 200000 + (select last_seq {})",
                  newest_seal))
              .empty();
}

std::string movements_by_minute(const std::string& spans) {
  return R"(
    select date_bin('1 minute', at, 'epoch') as minute, b.account_id, max(e.version) as last_version,
           coalesce(sum(amount) filter (where settled and amount > 0), 0) as came_in,
           coalesce(-sum(amount) filter (where settled and amount < 0), 0) as went_out,
           coalesce(sum(amount) filter (where not settled), 0) as other
    from )" +
         spans + R"( b, lateral (
      select at, version, amount, exists (select from settlement_transactions where id = journal_id offset 0) as settled
      from ledger_entries where account_id = b.account_id and version > b.version_before and version <= b.version offset 0) e
    group by 1, 2)";
}

void keep_sums(pqxx::transaction_base& tx, const std::string& settlements) {
  tx.exec0(
      fmt::format("with added as ({0}), minutes as (insert into seal_sums as k table added {1}) insert into "
                  "seal_day_sums as k {2} {1}",
                  sums_by_minute('(' + settlements + ')'), or_add_to_sums(), sums_by_day("added")));
}

void keep_merchant_sums(pqxx::transaction_base& tx, const std::string& settlements) {
  const auto of_merchants = "(select * from (" + settlements +
                            ") leaving where payout in (select payout from merchant_settlements))";
  tx.exec0(fmt::format("insert into archived_merchant_sums as k {} {}", sums_by_minute(of_merchants),
                       or_add_to_sums()));
}

void keep_sums_of_period(pqxx::transaction_base& tx, int number, const std::string& ended) {
  const auto events = fmt::format(
      "seq > coalesce((select last_seq from seals where number = {0} - 1), 0) and "
      "seq <= (select last_seq from seals where number = {0})",
      number);
  keep_sums(tx, ended.empty() ? ended_by(events) : ended);
  for (const auto& [table, kind] :
       {std::pair("seal_movements", "nostro"), {"treasury_movements", "treasury"}})
    tx.exec0(fmt::format("insert into {} select {}, * from ({}) sums", table, number,
                         movements_by_minute(spans_of(kind, "seal = " + std::to_string(number)))));
}

std::string wrong_kept_sums() {
  // From the rows' own states, and not as they were made.
  const auto sealed = fmt::format(R"((
    select * from settlement_transactions s where status in ('COMPLETED', 'FAILED') and exists (
      select from events e where e.subject = s.id and e.kind = 'settlement.' || lower(s.status::text) and seq <= (select last_seq {}))))",
                                  newest_seal);
  const auto not_archived = [](const std::string& sums) {
    return "select * from (" + sums + ") sums where ended > all(select last_at from archive_end)";
  };
  return groups_that_differ(sum_keys, sum_values, not_archived(sums_by_minute(sealed)),
                            '(' + not_archived("table seal_sums") + ") kept");
}

std::string wrong_day_sums() {
  return groups_that_differ(sum_keys, sum_values, sums_by_day("seal_sums"), "seal_day_sums");
}

std::string wrong_kept_movements() {
  return groups_that_differ(
      "minute, account_id", "max(last_version), sum(came_in), sum(went_out), sum(other)",
      movements_by_minute(spans_of("nostro", fmt::format("seal <= (select number {})", newest_seal))),
      "seal_movements where seal > all(select seal from archive_end)");
}
}  // namespace settled
