// Booked lines that do not count although their file does: what the final statement lacks of an advice, what
// a later export calls failed, and a sum or its parts where another statement has the other form. Such a line
// has no `minor`.
#include "storage/statements/pg_files.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
/// The lines of advices and of reports during the day, in the days of the statement $1, that the bank's final
/// statement lacks. One that was made during its day says nothing about a later advice, until the next day
/// opens with its balance.
constexpr const char* lacking_lines = R"(
    select array_agg(distinct counted.id) from bank_statements mine
    join bank_statements a on a.account_id = mine.account_id and not a.final and a.stage <> 'apart'
                          and a.last_day >= mine.first_day - 7 and a.first_day <= mine.last_day and (mine.final or a.id = mine.id)
    join {0} v on v.id between a.first_line and a.last_line and v.minor is not null
    cross join lateral (select coalesce((select first from bank_statement_repeats where line = v.id), v.id) as id) counted
    where mine.id = $1
      and not exists (select from {0} w where w.id = any(counted.id || array(select line from bank_statement_repeats where first = counted.id))
                        and w.final and (w.evidence or not v.evidence) offset 0)
      and exists (select from bank_statements t join bank_statements_raw f on f.id = t.file_id
                  where t.account_id = a.account_id and t.last_day >= v.day and t.first_day <= v.day and t.final and t.stage <> 'apart'
                    and t.opening is not null and t.closing is not null and f.standing = 'evidence'
                    and (t.id > a.id or f.imported_at::date > t.last_day
                         or mine.final and mine.first_day > t.last_day and mine.opening = t.closing
                            and (select standing from bank_statements_raw where id = mine.file_id) = 'evidence')))";

/// The lines that have failed, as the statement $1 says. One that was never matched stays, and is a break.
constexpr const char* failed_lines = R"(
    select array_agg(distinct counted.id) from bank_statements mine
    join bank_statements s on s.account_id = mine.account_id and s.stage = 'compared'
                          and s.last_day >= mine.first_day - 7 and s.first_day <= mine.last_day
    join {} v on v.id between s.first_line and s.last_line and v.minor is not null
    cross join lateral (select coalesce((select first from bank_statement_repeats where line = v.id), v.id) as id) counted
    where mine.id = $1 and exists (select {} and w.statement_id = $1 offset 0)
      and (not exists (select from reconciliation_open_items o where o.account_id = s.account_id and o.is_line and o.id = counted.id)
           or counted.id in (select unnest(lines) from reconciliation_matches where account_id = s.account_id and state = 'undone')))";

/// The lines of the statement $1 that are such lines again.
constexpr const char* failed_lines_again = R"(
    with called_failed as materialized (
      select v.id, v.bank_reference, v.day, v.account_id
      from bank_statements mine join {} v on v.id between mine.first_line and mine.last_line and v.minor is not null
      where mine.id = $1 and exists (select {} offset 0))
    select array_agg(distinct again.id) from called_failed again
    join bank_statements s on s.account_id = again.account_id and s.stage = 'compared' and s.id <> $1
                          and s.last_day >= again.day - 7 and s.first_day <= again.day + 7
    join bank_statement_lines l on l.id between s.first_line and s.last_line and l.status = 'booked' and l.minor is null
                               and l.bank_reference = again.bank_reference)";

/// A line of the statement $1 that is the sum of several lines of one of the others $2, or the reverse. That
/// includes a payment less its fee, where the other statement has a line for each. They
/// share references or a batch, or the parts are all that is left of its day. For that, one statement must
/// have all that the other has, or the sum must name nothing. Returns the side that gives way: what is no
/// evidence, is not final, is not matched, or came later.
constexpr const char* sums_and_parts = R"(
    with free as materialized (
      select v.id, v.minor, v.day, v.ours, v.described, v.keys, v.batch_reference, v.statement_id, v.final,
             row(v.evidence, v.evidence and v.final) as rank, v.statement_id = $1 as is_new, v.charges > 0 as has_fee,
             v.final and v.format not in ('csv','xlsx') as has_whole_days, case when v.final then s.closing end as closing
      from bank_statements s join {} v on v.id between s.first_line and s.last_line
      where s.id = any($1::bigint || $2::bigint[]) and v.minor is not null
        and not exists (select from bank_statement_repeats r where r.line = v.id)
        and not exists (select from bank_statement_repeats r where r.first = v.id
                          and (r.statement_id = $1 or v.statement_id = $1 and r.statement_id = any($2::bigint[])))),
    parts as (
        select whole.id as whole, part.statement_id, array_agg(part.id) as lines, sum(part.minor) as minor
        from (select id, is_new, left(unnest(string_to_array(keys, ' ')), 16) as key from free where ours and (strpos(keys, ' ') > 0 or has_fee)) whole
        join free part on part.ours and strpos(part.keys, ' ') = 0 and left(part.keys, 16) = whole.key and part.is_new <> whole.is_new
        group by 1, 2
      union all
        select whole.id, batch.statement_id, batch.lines, batch.minor
        from (select statement_id, is_new, batch_reference, array_agg(id) as lines, sum(minor) as minor from free
              where batch_reference <> '' group by 1, 2, 3) batch
        join free whole on (whole.batch_reference, whole.minor) = (batch.batch_reference, batch.minor) and whole.is_new <> batch.is_new
      union all
        select whole.id, rest.statement_id, rest.lines, rest.minor
        from (select statement_id, is_new, final, has_whole_days, closing, day, array_agg(id) as lines, sum(minor) as minor
              from free group by 1, 2, 3, 4, 5, 6, minor < 0) rest
        join free whole on (whole.day, whole.minor) = (rest.day, rest.minor) and whole.is_new <> rest.is_new
         and not whole.ours and case when whole.final <> rest.final then not whole.described
                                 else whole.closing = rest.closing or whole.has_whole_days or rest.has_whole_days end),
    found as (
      select distinct on (p.lines[1])
             case when (whole.rank, matched.whole, -whole.statement_id) < (part.rank, matched.parts, -part.statement_id)
                  then array[whole.id] else p.lines end as lines
      from (select distinct on (p.whole) p.* from parts p join free whole on whole.id = p.whole
            where whole.minor = p.minor and cardinality(p.lines) > 1 order by p.whole, p.statement_id) p
      join free whole on whole.id = p.whole join free part on part.id = p.lines[1],
           lateral (select coalesce(bool_or(lines[1] = whole.id), false) as whole, coalesce(bool_or(lines[1] <> whole.id), false) as parts
                    from reconciliation_matches where lines[1] = any(whole.id || p.lines) and state = 'matched') matched
      order by p.lines[1], p.whole)
    select array_agg(distinct line) from found, unnest(lines) line)";

bool has_failed_rows(StatementWork& work, std::int64_t statement) {
  return !work.run(R"(
      select from bank_statements s join bank_statement_lines l on l.id between s.first_line and s.last_line
      where s.id = $1 and l.status = 'information' and l.bank_reference <> '' limit 1)",
                   statement)
              .empty();
}

bool has_sheets_near(StatementWork& work, std::int64_t statement) {
  return !work.run(R"(
      select from bank_statements s join bank_statements t on t.account_id = s.account_id and t.last_day >= s.first_day - 7
      where s.id = $1 and t.id <> s.id and t.first_day <= s.last_day + 7 and t.format in ('csv','xlsx') limit 1)",
                   statement)
              .empty();
}

/// The matches of these lines end. If the bank has not booked them, what was booked for them is overdue.
void stop_counting(StatementWork& work, const std::string& account, const std::string& lines,
                   bool were_not_booked) {
  if (lines.empty()) return;
  const std::string entries = end_matches_of(work, lines);
  if (were_not_booked)
    work.run(
        "update reconciliation_open_items set lacks_line = true "
        "where account_id = $1 and not is_line and id = any($2::bigint[])",
        account, entries);
  work.run(
      "delete from reconciliation_open_items where account_id = $1 and is_line and id = any($2::bigint[])",
      account, lines);
  work.run(
      "update bank_statement_lines set minor = null where id = any(array(select line from "
      "bank_statement_repeats where first = any($1::bigint[])) || $1::bigint[])",
      lines);
}
}  // namespace

std::string end_matches_of(StatementWork& work, const std::string& lines) {
  constexpr const char* theirs =
      "id in (select id from reconciliation_matches where lines[1] = any($1::bigint[]) union all "
      "select id from reconciliation_matches where cardinality(lines) > 1 and lines && $1::bigint[])";
  const auto entries_in = [&](const char* states) {
    return std::string(work.one(fmt::format("select array(select unnest(entries) from reconciliation_matches "
                                            "where state in ({}) and {})",
                                            states, theirs),
                                lines)[0]
                           .c_str());
  };
  std::string entries = entries_in("'matched','undone'");
  // One person may have given an entry to another line.
  if (const auto parted = entries_in("'undone'"); parted != "{}")
    work.run(reopening("delete from reconciliation_matches",
                       "entries && $2::bigint[] and account_id in (select account_id from " + lines_sql +
                           " v where v.id = any($1::bigint[]))"),
             lines, parted);
  work.run(reopening("delete from reconciliation_matches", theirs), lines);
  return entries;
}

void set_lines_aside(StatementWork& work, std::int64_t statement) {
  const std::string account =
      work.one("select account_id from bank_statements where id = $1", statement)[0].c_str();
  const auto not_booked = [&](const std::string& query) {
    stop_counting(work, account, work.one(query, statement)[0].c_str(), true);
  };
  not_booked(fmt::format(lacking_lines, lines_sql));
  if (has_failed_rows(work, statement)) not_booked(fmt::format(failed_lines, lines_sql, failures_of_line()));
  if (has_sheets_near(work, statement))
    not_booked(fmt::format(failed_lines_again, lines_sql, failures_of_line()));
  const std::string others = work.one(R"(
          select array_agg(t.id) from bank_statements s, bank_statements t
          where s.id = $1 and t.id = any(nullif($2, '')::bigint[]) and (t.format <> s.format or t.closing = s.closing))",
                                      statement, statements_overlapping(work, statement))[0]
                                 .c_str();
  if (!others.empty())
    stop_counting(work, account,
                  work.one(fmt::format(sums_and_parts, lines_sql), statement, others)[0].c_str(), false);
}

bool count_lines_again(StatementWork& work, const std::string& statements) {
  return work
      .one(fmt::format(R"(
      with back as (
        update bank_statement_lines l set minor = amount * s.scale from bank_statements s
        where s.id = any($1::bigint[]) and l.id between s.first_line and s.last_line and l.minor is null and l.status = 'booked'
          and l.currency in ('', s.currency) and amount * s.scale = trunc(amount * s.scale) and abs(amount * s.scale) between 1 and 1e15 - 1
          and not exists (select from {} v where v.id = l.id and exists (select {}) offset 0)
        returning l.id, s.account_id, s.stage),
      opened as (
        insert into reconciliation_open_items(account_id, is_line, id) select account_id, true, id from back
        where stage = 'compared' and not exists (select from bank_statement_repeats r where r.line = back.id))
      select exists (table back))",
                       lines_sql, failures_of_line()),
           statements)[0]
      .as<bool>();
}
}  // namespace settled
