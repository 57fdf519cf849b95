#include "storage/rows/pg_kept_sums.hpp"

#include "storage/rows/pg_period.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <algorithm>

namespace settled {
namespace {
constexpr const char* sum_keys = "minute, bank, connector, kind, flow, outcome, currency";
constexpr const char* newest_seal = "from seals where sealed_at is not null order by number desc limit 1";

/// Selects the settlements that these events have made COMPLETED or FAILED.
std::string ended_by(const std::string& events) {
  return "select s.* from (select subject from events where stream = 0 and kind in ('settlement.completed', "
         "'settlement.failed') and " +
         events + ") e, lateral (select * from settlement_transactions where id = e.subject offset 0) s";
}

std::string finalized_between(Micros from, Micros to) {
  return "finalized_at >= " + moment(from) + " and finalized_at < " + moment(to);
}

/// The end of a sealed period, or the empty ledger.
struct KeptUntil {
  int seal = 0;
  std::int64_t seq = 0;
  std::string settlement = id_at(0);
};

/// Selects what became COMPLETED or FAILED in this time and after `kept`. Orders that also came then are read
/// in the order of their ids; the older ones are found by their events.
std::string ended_after(pqxx::transaction_base& tx, const KeptUntil& kept, Micros from, Micros to) {
  const std::string older = std::max(kept.settlement, id_at(from));
  return fmt::format(
      "select * from settlement_transactions where id > {0} and id < {1} and status in ('COMPLETED', "
      "'FAILED') and {2} "
      "union all {3} where {2}",
      older, id_at(to + 1'000), finalized_between(from, to),
      ended_by(
          fmt::format("{} and seq > {} and subject <= {}", events_between(tx, from, to), kept.seq, older)));
}

std::string nostros_of(const std::string& seals) {
  return "(select b.* from seal_balances b join accounts a on a.id = b.account_id where a.kind = 'nostro' "
         "and " +
         seals + " offset 0)";
}

std::string groups_that_differ(const char* keys, const char* values, const std::string& counted,
                               const char* table) {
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
    select date_bin('1 minute', s.finalized_at, 'epoch') as minute, coalesce(d.bank, c.bank, '') as bank, s.connector, s.kind, s.flow,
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
    group by 1, 2, 3, 4, 5, 6, 7)";
}

std::string sums_of_ended(pqxx::transaction_base& tx, Micros from, Micros to) {
  constexpr Micros one_minute = 60'000'000;
  KeptUntil kept;
  for (const auto& row :
       tx.exec(std::string("select number, last_seq, quote_literal(last_settlement) ") + newest_seal))
    kept = {row[0].as<int>(), row[1].as<std::int64_t>(), row[2].c_str()};
  // The whole minutes.
  const Micros first = std::min(to, (from + one_minute - 1) / one_minute * one_minute),
               end = std::max(first, to / one_minute * one_minute);
  auto sql = fmt::format(
      "select {}, count, amount, moved, fees from seal_sums where seal <= {} and minute >= {} and minute < "
      "{}",
      sum_keys, kept.seal, moment(first), moment(end));
  const auto add = [&](const std::string& rows) { sql += " union all " + sums_by_minute('(' + rows + ')'); };
  add("select * from settlement_transactions where status = 'ROLLED_BACK' and " +
      finalized_between(from, to));
  if (from < first) add(ended_after(tx, {}, from, first));
  if (first < end) add(ended_after(tx, kept, first, end));
  if (end < to) add(ended_after(tx, {}, end, to));
  return sql;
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

void keep_sums_of_period(pqxx::transaction_base& tx, int number) {
  const auto events = fmt::format(
      "seq > coalesce((select last_seq from seals where number = {0} - 1), 0) and "
      "seq <= (select last_seq from seals where number = {0})",
      number);
  tx.exec0(
      fmt::format("set local enable_seqscan = off; insert into seal_sums select {0}, * from ({1}) sums; "
                  "insert into seal_movements select {0}, * from ({2}) sums",
                  number, sums_by_minute('(' + ended_by(events) + ')'),
                  movements_by_minute(nostros_of("seal = " + std::to_string(number)))));
}

std::string wrong_kept_sums() {
  // From the rows' own states, and not as they were made.
  const auto sealed = fmt::format(R"((
    select * from settlement_transactions s where status in ('COMPLETED', 'FAILED') and exists (
      select from events e where e.subject = s.id and e.kind = 'settlement.' || lower(s.status::text) and seq <= (select last_seq {}))))",
                                  newest_seal);
  return groups_that_differ(sum_keys, "sum(count), sum(amount), sum(moved), sum(fees)",
                            sums_by_minute(sealed), "seal_sums");
}

std::string wrong_kept_movements() {
  return groups_that_differ(
      "minute, account_id", "max(last_version), sum(came_in), sum(went_out), sum(other)",
      movements_by_minute(nostros_of(fmt::format("seal <= (select number {})", newest_seal))),
      "seal_movements");
}
}  // namespace settled
