// Booked lines that do not count although their file does: what the final statement lacks of an advice, and
// a sum or its parts where another statement has the other form. Such a line has no `minor`.
#include "storage/statements/pg_files.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
/// The lines of advices and of reports during the day, in the days of the statement $1, that the bank's final
/// statement lacks. One that was made during its day says nothing about a later advice, until the next day
/// opens with its balance.
constexpr const char* lacking_lines = R"(
    select array_agg(v.id) from bank_statements mine
    join bank_statements a on a.account_id = mine.account_id and not a.final and a.stage <> 'apart'
                          and a.last_day >= mine.first_day - 7 and a.first_day <= mine.last_day and (mine.final or a.id = mine.id)
    join {} v on v.id between a.first_line and a.last_line and v.minor is not null
    where mine.id = $1 and not exists (select from bank_statement_repeats r where r.line = v.id)
      and not exists (select from bank_statement_repeats r join bank_statements t on t.id = r.statement_id where r.first = v.id and t.final)
      and exists (select from bank_statements t join bank_statements_raw f on f.id = t.file_id
                  where t.account_id = a.account_id and t.last_day >= v.day and t.first_day <= v.day and t.final and t.stage <> 'apart'
                    and t.opening is not null and t.closing is not null and f.standing = 'evidence'
                    and (t.id > a.id or f.imported_at::date > t.last_day
                         or mine.final and mine.first_day > t.last_day and mine.opening = t.closing
                            and (select standing from bank_statements_raw where id = mine.file_id) = 'evidence')))";

/// A line of the statement $1 that is the sum of several lines of one of the others $2, or the reverse. They
/// share references or a batch; or the sum names nothing, and the parts are all that is left of its day.
/// Returns the side that gives way: what is no evidence, what is not final, or what came later.
constexpr const char* sums_and_parts = R"(
    with free as materialized (
      select v.id, v.minor, v.day, v.ours, v.described, v.keys, v.batch_reference, v.statement_id, v.format, v.final,
             row(v.evidence, v.evidence and v.final, -v.statement_id) as rank, v.statement_id = $1 as is_new
      from bank_statements s join {} v on v.id between s.first_line and s.last_line
      where s.id = any($1::bigint || $2::bigint[]) and v.minor is not null
        and not exists (select from bank_statement_repeats r where r.line = v.id)
        and not exists (select from bank_statement_repeats r where r.first = v.id and r.statement_id = $1)),
    parts as (
        select whole.id as whole, part.statement_id, array_agg(part.id) as lines, sum(part.minor) as minor
        from (select id, is_new, left(unnest(string_to_array(keys, ' ')), 16) as key from free where strpos(keys, ' ') > 0 and ours) whole
        join free part on part.ours and strpos(part.keys, ' ') = 0 and left(part.keys, 16) = whole.key and part.is_new <> whole.is_new
        group by 1, 2
      union all
        select whole.id, batch.statement_id, batch.lines, batch.minor
        from (select statement_id, is_new, batch_reference, array_agg(id) as lines, sum(minor) as minor from free
              where batch_reference <> '' group by 1, 2, 3) batch
        join free whole on (whole.batch_reference, whole.minor) = (batch.batch_reference, batch.minor) and whole.is_new <> batch.is_new
      union all
        select whole.id, rest.statement_id, rest.lines, rest.minor
        from (select statement_id, is_new, final, day, array_agg(id) as lines, sum(minor) as minor from free
              group by 1, 2, 3, 4, minor < 0) rest
        join free whole on (whole.day, whole.minor) = (rest.day, rest.minor) and whole.is_new <> rest.is_new
                       and whole.final <> rest.final and not whole.ours and not whole.described),
    found as (
      select distinct on (p.lines[1]) case when whole.rank < part.rank then array[whole.id] else p.lines end as lines
      from (select distinct on (p.whole) p.* from parts p join free whole on whole.id = p.whole
            where whole.minor = p.minor and cardinality(p.lines) > 1 order by p.whole, p.statement_id) p
      join free whole on whole.id = p.whole join free part on part.id = p.lines[1] and part.format <> whole.format
      order by p.lines[1], p.whole)
    select array_agg(distinct line) from found, unnest(lines) line)";

/// The matches of these lines end. If the bank has not booked them, what was booked for them is overdue.
void stop_counting(StatementWork& work, const std::string& account, const std::string& lines,
                   bool were_not_booked) {
  if (lines.empty()) return;
  const std::string entries = end_matches_of(work, lines);
  if (were_not_booked)
    work.run(
        "update reconciliation_open_items set lacks_line = true where account_id = $1 and not is_line and id "
        "= "
        "any($2::bigint[])",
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
  std::string entries = work.one(fmt::format("select array(select unnest(entries) from "
                                             "reconciliation_matches where state = 'matched' and {})",
                                             theirs),
                                 lines)[0]
                            .c_str();
  work.run(reopening("delete from reconciliation_matches", theirs), lines);
  return entries;
}

void set_lines_aside(StatementWork& work, std::int64_t statement) {
  const std::string account =
      work.one("select account_id from bank_statements where id = $1", statement)[0].c_str();
  stop_counting(work, account, work.one(fmt::format(lacking_lines, lines_sql), statement)[0].c_str(), true);
  const std::string others =
      work.one(
              "select array_agg(t.id) from bank_statements s, bank_statements t "
              "where s.id = $1 and t.id = any(nullif($2, '')::bigint[]) and t.format <> s.format",
              statement, statements_overlapping(work, statement))[0]
          .c_str();
  if (!others.empty())
    stop_counting(work, account,
                  work.one(fmt::format(sums_and_parts, lines_sql), statement, others)[0].c_str(), false);
}

bool count_lines_again(StatementWork& work, const std::string& statements) {
  return work
      .one(R"(
      with back as (
        update bank_statement_lines l set minor = amount * s.scale from bank_statements s
        where s.id = any($1::bigint[]) and l.id between s.first_line and s.last_line and l.minor is null and l.status = 'booked'
          and l.currency in ('', s.currency) and amount * s.scale = trunc(amount * s.scale) and abs(amount * s.scale) between 1 and 1e15 - 1
        returning l.id, s.account_id, s.stage),
      opened as (
        insert into reconciliation_open_items(account_id, is_line, id) select account_id, true, id from back
        where stage = 'compared' and not exists (select from bank_statement_repeats r where r.line = back.id))
      select exists (table back))",
           statements)[0]
      .as<bool>();
}
}  // namespace settled
