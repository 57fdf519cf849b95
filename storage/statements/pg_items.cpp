#include "storage/statements/pg_items.hpp"

#include "storage/rows/pg_settlement_row.hpp"

#include <fmt/format.h>

namespace settled {

BorrowedSession connect_for_statements(const DatabaseUrl& database_url) {
  auto db = pg_borrow(database_url);
  db->expect_answers_within(std::chrono::minutes(10));
  pqxx::nontransaction(*db).exec(
      "set statement_timeout = '10min'; set idle_in_transaction_session_timeout = '10min'; "
      "set max_parallel_workers_per_gather = 0; set work_mem = '32MB'");
  return db;
}

// NOLINTBEGIN(bugprone-throwing-static-initialization): without memory for these, nothing would start.
// A line counts on a day of its statement, whatever its own dates say: the closing balance includes it.
const std::string lines_sql = R"((
    select l.*, s.account_id, s.file_id, s.format, s.final, s.scale, f.standing = 'evidence' as evidence,
           least(greatest(coalesce(l.booking_date, l.value_date, s.last_day), s.first_day), s.last_day) as day
    from bank_statement_lines l
    join bank_statements s on s.id = l.statement_id
    join bank_statements_raw f on f.id = s.file_id))";

const std::string balanced_statements_sql = R"((
    select s.* from bank_statements s join bank_statements_raw f on f.id = s.file_id
    where s.stage <> 'apart' and s.final and s.closing is not null and f.standing = 'evidence'))";

// A compensation has the references of its settlement.
const std::string entries_sql = R"((
    select e.account_id, e.version, e.amount, (e.at at time zone 'UTC')::date as day, e.journal_id,
           s.id as settlement_id, s.job, s.connector, coalesce(s.reference, j.reference, '') as reference,
           coalesce(s.bank_reference, '') as bank_reference, coalesce(s.purpose, j.kind, '') as purpose,
           coalesce(case s.kind when 'collection' then s.from_bank else s.to_bank end, '') as bank,
           coalesce((case s.kind when 'collection' then s.payer_msisdn else s.payee_msisdn end)::text, '') as phone,
           j.kind = 'funding' and j.account_id = e.account_id as funding,
           j.caller = 'settled' and (j.kind = 'funding' or j.account_id = e.account_id) as is_our_booking,
           j.for_item_kind, j.for_item_id, j.for_break,
           case when j.booked_as not in ('arrival', 'false_arrival') then j.for_settlement end as corrects
    from ledger_entries e
    left join compensation_transactions c on c.id = e.journal_id
    left join settlement_transactions s on s.id = coalesce(c.settlement_id, e.journal_id)
    left join journal_entries j on j.id = e.journal_id))";
// NOLINTEND(bugprone-throwing-static-initialization)

std::string best_lines_of(const std::string& ids) {
  return fmt::format(R"( from ({}) i left join bank_statement_repeats r on r.first = i.id and r.speaks
                         join {} v on v.id = coalesce(r.line, i.id) )",
                     ids, lines_sql);
}

std::string stands_beside_a_balance() {
  return fmt::format(R"(exists (
      select from (select statement_id from bank_statement_lines where id = i.id
                   union all select statement_id from bank_statement_repeats where first = i.id) told
      join {} balanced on balanced.id = told.statement_id))",
                     balanced_statements_sql);
}

// One of that very day may be older than a lost payment, unless we have fetched it on a later one. One that
// is dated after the day of its import proves nothing.
std::string is_later_than(std::string_view restored_at) {
  return fmt::format(R"(f.standing = 'evidence' and f.imported_at > {0} and s.last_day <= f.imported_at::date
      and s.last_day >= {0}::date + (f.fetched_from = '' or f.imported_at::date <= {0}::date)::int)",
                     restored_at);
}

std::string fundings_around(const std::string& date) {
  return fmt::format(R"((
      select i.id as line, j.at, -e.amount as amount, j.reference, j.caller = 'settled' and {} as proved
      from ledger_entries e join journal_entries j on j.id = e.journal_id,
           lateral (select case when j.for_item_kind = 'line' then j.for_item_id when j.booked_as = 'owner' then (
                      select item_id from breaks where id = j.for_break and item_kind = 'line' and state = 'closed'
                                                   and kind = 'unknown_to_us' and closed_by <> 'settled') end as id) i
      where e.account_id = $1 and e.version > (select version_before($1, {} - 31)) and e.amount < 0
        and (j.kind = 'funding' or j.booked_as = 'owner') and (j.caller <> 'settled' or i.id is not null)))",
                     stands_beside_a_balance(), date);
}

// Only the bank's id shows it: a second try has the reference of the first.
std::string failures_of_line() {
  return fmt::format(R"( from {} w
      where w.status = 'information' and hashtext(w.bank_reference) = hashtext(v.bank_reference)
        and (w.bank_reference, w.account_id) = (v.bank_reference, v.account_id)
        and v.bank_reference ~ '\d' and v.bank_reference !~ '^0*\d{{1,5}}$'
        and w.evidence and w.format in ('csv','xlsx') and w.file_id <> v.file_id
        and not exists (select from bank_statement_repeats r
                        where r.first = coalesce((select first from bank_statement_repeats where line = v.id), v.id)
                          and r.statement_id = w.statement_id) )",
                     lines_sql);
}

std::string bounded(const std::string& sum) {
  return "greatest(-1e18, least(1e18, coalesce(" + sum + ", 0)))::bigint";
}
std::string day_number(const std::string& date) { return '(' + date + " - date '1970-01-01')"; }
std::string date_of(const std::string& day) { return "(date '1970-01-01' + " + day + "::int)"; }

std::string array_text(std::span<const std::int64_t> numbers) {
  return fmt::format("{{{}}}", fmt::join(numbers, ","));
}

std::vector<std::int64_t> numbers_in(const pqxx::field& array) {
  std::vector<std::int64_t> numbers;
  for (auto rest = text_of(array).value_or("{}").substr(1); rest.size() > 1;) {
    const auto end = rest.find_first_of(",}");
    numbers.push_back(integer_from<std::int64_t>(rest.substr(0, end)));
    rest.remove_prefix(end + 1);
  }
  return numbers;
}

std::optional<Account> read_our_account(StatementWork& work, AccountId id) {
  const auto rows =
      work.run("select " + account_columns + " from accounts where id = $1 and kind in ('nostro','treasury')",
               to_string(id.uuid));
  return rows.empty() ? std::nullopt : std::optional(account_from_row(rows[0]));
}

std::vector<ItemView> view_lines(StatementWork& work, const Account& account, const std::string& ids,
                                 const std::string& second, const std::string& where) {
  std::vector<ItemView> items;
  for (const auto& row : work.run(fmt::format(R"(select i.id, v.minor, v.day, v.description, v.file_id,
                                 coalesce(nullif(v.end_to_end_id, ''), nullif(v.reference, ''), v.bank_reference),
                                 coalesce(nullif(v.counterparty_name, ''), nullif(v.counterparty_account, ''), v.counterparty_bank)
                          {} where v.account_id = $1 and {} order by i.id limit {})",
                                              best_lines_of(ids), where, Proof::items_max),
                                  to_string(account.id.uuid), second))
    items.push_back({.name = {ItemName::Of::line, number_in(row[0])},
                     .amount = format_amount(number_in(row[1]), account.currency),
                     .day = row[2].c_str(),
                     .reference = row[5].c_str(),
                     .party = row[6].c_str(),
                     .text = row[3].c_str(),
                     .source = StatementFileId{uuid_in(row[4])}.text()});
  return items;
}

std::vector<ItemView> view_entries(StatementWork& work, const Account& account, const std::string& ids,
                                   const std::string& second, const std::string& where) {
  std::vector<ItemView> items;
  for (const auto& row : work.run(
           fmt::format(
               R"(select i.id, v.amount, v.day, v.reference, coalesce('+' || nullif(v.phone, ''), v.bank),
                                 v.purpose, v.settlement_id, v.journal_id
                          from ({}) i join {} v on v.account_id = $1 and v.version = i.id
                          where {} order by i.id limit {})",
               ids, entries_sql, where, Proof::items_max),
           to_string(account.id.uuid), second))
    items.push_back({.name = {ItemName::Of::entry, number_in(row[0])},
                     .amount = format_amount(number_in(row[1]), account.currency),
                     .day = row[2].c_str(),
                     .reference = row[3].c_str(),
                     .party = row[4].c_str(),
                     .text = row[5].c_str(),
                     .source = row[6].is_null() ? JournalId{uuid_in(row[7])}.text()
                                                : SettlementId{uuid_in(row[6])}.text()});
  return items;
}

std::string reopening(const std::string& change, const std::string& which) {
  return fmt::format(R"(
      with ended as ({} where state = 'matched' and {}
        -- Without its entries, a line would look like money that our books lack.
        and not exists (select from archived_accounts k, unnest(entries) old
                        where k.account_id = reconciliation_matches.account_id and old < k.version
                          and not exists (select from ledger_entries where account_id = k.account_id and version = old offset 0))
        returning account_id, lines, entries, fee, fee_group, fee_of),
      fees as (update statement_fees g
               set unbooked = unbooked - gone.sum, fees = fees - gone.count, unnamed = unnamed - gone.unnamed_sum
               from (select fee_group, sum(fee), count(*) filter (where lines <> '{{}}'),
                            coalesce(sum(fee) filter (where lines <> '{{}}' and fee_of is null), 0) as unnamed_sum
                     from ended group by 1) gone where g.id = gone.fee_group)
      insert into reconciliation_open_items(account_id, is_line, id)
      select account_id, true, unnest(lines) from ended union all select account_id, false, unnest(entries) from ended)",
                     change, which);
}
}  // namespace settled
