#include "storage/read/pg_shift.hpp"

#include "storage/history/pg_partitions.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/rows/pg_event.hpp"
#include "storage/rows/pg_kept_sums.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/rows/pg_sums.hpp"

#include <pqxx/pqxx>

#include <algorithm>
#include <string>

namespace settled {
namespace {
/// Throws InArchive if the account may have archived entries in the period.
EntrySpan entries_of_period(pqxx::transaction_base& tx, const ReadStatement& q) {
  const auto rows = tx.exec_params(R"(
    select version_before(id, version, $2), version_before(id, version, $3),
           exists (select from ledger_entries where account_id = $1 and at >= $2 and version = (select version from archived_accounts where account_id = $1))
    from accounts where id = $1)",
                                   to_string(q.account.uuid), rfc3339(q.from), rfc3339(q.to));
  if (rows.empty()) return {};
  if (rows[0][2].as<bool>()) throw InArchive();
  return {rows[0][0].as<std::int64_t>(), rows[0][1].as<std::int64_t>()};
}

void append(GroupSums& all, GroupSums more) {
  std::move(more.rows.begin(), more.rows.end(), std::back_inserter(all.rows));
  all.more = all.more || more.more;
}
}  // namespace

ShiftReport read_shift(pqxx::transaction_base& tx, const ReadShift& q) {
  constexpr int events_max = 1000;
  const auto events = events_between(tx, q.from, q.to);
  ShiftReport report;
  report.payments = sums_of(
      tx.exec("select outcome, connector, currency, sum(count), sum(amount), false from (" +
              sums_between(tx, SumsBy::end, q.from, q.to) + ") sums group by 1, 2, 3 order by 2, 3, 1"));
  append(report.payments,
         sums_of(
             tx.exec(sum_up("case when status = 'CONFIRMING' then 'in_doubt' else 'waiting' end", "connector",
                            "settlement_transactions where status in ('PENDING', 'VALIDATING', "
                            "'FUNDS_LOCKED', 'CONFIRMING') and (status <> 'CONFIRMING' or unknown_since is "
                            "not null)",
                            count_all))));
  report.breaks = sums_of(tx.exec(sum_up("kind", "connector", "breaks where state = 'open'", count_all)));
  for (const auto& row :
       tx.exec(std::string("select ") + event_columns + "where " + events +
               " and kind not like 'settlement%' order by seq limit " + std::to_string(events_max + 1)))
    report.events.push_back(event_from_row(row));
  report.more = report.events.size() > events_max;
  if (report.more) report.events.pop_back();
  return report;
}

StatementFound read_statement(pqxx::transaction_base& tx, const ReadStatement& q) {
  const auto account = to_string(q.account.uuid);
  const EntrySpan all = q.rest.empty() ? entries_of_period(tx, q) : q.rest;
  const auto balance_after = [&](std::int64_t version) {
    const auto row = tx.exec_params(
        "select balance_after from ledger_entries where account_id = $1 and version = $2", account, version);
    return row.empty() ? 0 : row[0][0].as<std::int64_t>();
  };
  constexpr std::int64_t page = 2'000;
  StatementFound found{.opening = balance_after(all.after),
                       .closing = balance_after(all.last),
                       .lines = {},
                       .rest = {std::min(all.after + page, all.last), all.last}};
  for (const auto& row : tx.exec_params(
           R"(
             select e.version, e.journal_id, e.amount, e.balance_after, e.at, s.id is not distinct from e.journal_id,
                    case when c.id is not null then 'compensation' else coalesce(s.kind::text, j.kind, 'netting') end,
                    s.from_bank, case when s.payout is null then s.to_bank else s.payee_name end,
                    s.obligation_id, coalesce(s.reference, j.reference), s.bank_reference,
                    s.purpose, case when c.id is null then coalesce(s.value_date, j.value_date) end
             from ledger_entries e
             left join journal_entries j on j.id = e.journal_id
             left join compensation_transactions c on c.id = e.journal_id
             left join lateral (select * from settlement_transactions where id = coalesce(c.settlement_id, e.journal_id) offset 0) s on true
             where e.account_id = $1 and e.version > $2 and e.version <= $3 order by e.version)",
           account, all.after, found.rest.after)) {
    const Uuid journal = uuid_from(row[1].c_str()).value();
    found.lines.push_back(
        {.entry = {.version = row[0].as<std::int64_t>(),
                   .journal = row[5].as<bool>() ? SettlementId{journal}.text() : JournalId{journal}.text(),
                   .amount = row[2].as<std::int64_t>(),
                   .balance_after = row[3].as<std::int64_t>(),
                   .at = micros_from(row[4].c_str())},
         .kind = row[6].c_str(),
         .from_bank = row[7].c_str(),
         .to_bank = row[8].c_str(),
         .obligation_id = row[9].c_str(),
         .reference = row[10].c_str(),
         .bank_reference = row[11].c_str(),
         .purpose = row[12].c_str(),
         .value_date = row[13].c_str()});
  }
  if (std::ssize(found.lines) < found.rest.after - all.after)
    throw std::runtime_error("entries of the statement are missing");
  return found;
}
}  // namespace settled
