// A bank tells of one booking several times: in an advice, during the day, in the statement, and in exports
// whose periods overlap. The first line counts, and the others are its repeats.
#include "storage/statements/pg_files.hpp"
#include "text/catalogue/reconciliation.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
/// Two final statements have no line in common if one goes on where the other ends, or if their numbers
/// differ and they are of one series: a month has other numbers than its days. The same balances make them
/// the same statement, whatever its number. The same opening balance alone makes the later one a new issue of
/// it.
constexpr const char* overlapping_statements = R"(
    select array_agg(t.id) from bank_statements s
    join bank_statements t on t.account_id = s.account_id and t.stage <> 'apart' and t.last_day >= s.first_day - 3
    cross join lateral (select s.final and t.final as both_final) b
    where s.id = $1 and t.first_line <= t.last_line
      and daterange(t.first_day, t.last_day, '[]') &&
          daterange(s.first_day - case when both_final then 0 else 3 end,
                    s.last_day + case when both_final then 0 else 3 end, '[]')
      and (both_final and (s.opening, s.closing) is distinct from (t.opening, t.closing)
           and (s.opening <> t.opening and (s.opening = t.closing or t.opening = s.closing)
                or s.format = t.format and s.number <> '' and t.number <> ''
                   and (s.first_day = s.last_day) = (t.first_day = t.last_day)
                   and least(s.last_day, t.last_day) = greatest(s.first_day, t.first_day)
                   and (s.opening = t.opening and s.opening not in (s.closing, t.closing)) is not true
                   and (s.number <> t.number or s.page <> t.page and s.opening <> t.opening))) is not true)";

/// One way in which two lines of the same amount and day are the same. `l` is a line, `s` its statement, and
/// `mine` the new statement.
struct Sameness {
  const char *key, *of_new, *of_earlier;
};
constexpr const char* cut_reference =
    "left(case when l.ours then l.keys else upper(letters_of(coalesce(nullif(l.reference, ''), "
    "l.end_to_end_id))) end, 16)";
constexpr const char* other_format = "s.format <> mine.format";
constexpr auto samenesses = std::to_array<Sameness>({
    {"l.bank_reference", "l.bank_reference <> ''", "l.bank_reference <> ''"},
    {"concat_ws('|', l.keys, l.bank_reference, l.counterparty_account, l.description)", "true",
     "s.format = mine.format"},
    // MT and camt may have different references of the bank for one line.
    {cut_reference, "true",
     "s.format <> mine.format and (l.bank_reference = '' or left(s.format, 2) <> left(mine.format, 2))"},
    {cut_reference, "l.bank_reference = ''", other_format},
    // A report during the day may leave all references out.
    {"''", "true", "s.format <> mine.format and not s.final and l.keys = ''"},
    {"''", "not s.final and l.keys = ''", other_format},
});

/// Equal lines are paired in their order, so two of them stay two.
std::int64_t find_repeats(StatementWork& work, std::int64_t statement, const std::string& others,
                          const Sameness& same, const char* day) {
  const auto side = [&](const char* statements, const char* wanted, const char* free) {
    return fmt::format(R"(
        select id, likeness, row_number() over (partition by likeness order by id) as n from (
          select l.id, concat_ws('|', l.minor, {}, {}) collate "C" as likeness
          from bank_statements mine, bank_statements s
          join bank_statement_lines l on l.id between s.first_line and s.last_line
          where mine.id = $1 and {} and l.minor is not null and {}
            and not exists (select from bank_statement_repeats r where r.line = l.id) and {}) some_lines)",
                       day, same.key, statements, wanted, free);
  };
  const auto found = work.run(
      fmt::format("insert into bank_statement_repeats(line, statement_id, first) "
                  "select later.id, $1, earlier.id from ({}) later join ({}) earlier using (likeness, n)",
                  side("s.id = $1", same.of_new, "true"),
                  side("s.id = any($2::bigint[])", same.of_earlier,
                       "not exists (select from bank_statement_repeats r "
                       "where r.first = l.id and r.statement_id <> all($2::bigint[]))")),
      statement, others);
  return static_cast<std::int64_t>(found.affected_rows());
}

/// These lines have other facts now. A match by amount is made anew. So is one by hand in which lines cancel
/// one another: a client's own lines must not hide the bank's. The others get the lines' new days.
void review_matches(StatementWork& work, const std::string& lines) {
  constexpr const char* theirs = R"(
      select m.id, line from unnest($1::bigint[]) line join reconciliation_matches m on m.lines[1] = line union
      select m.id, line from reconciliation_matches m, unnest(m.lines) line
      where cardinality(m.lines) > 1 and line in (select unnest($1::bigint[])))";
  work.run(
      reopening(
          "delete from reconciliation_matches",
          fmt::format(
              R"(id in (select id from ({}) t) and reason not in ('reference','booked') and (reason <> 'by_hand' or
                   (select min(l.minor) < 0 and max(l.minor) > 0 from bank_statement_lines l where l.id = any(lines))))",
              theirs)),
      lines);
  work.run(fmt::format(R"(
      update reconciliation_matches m set first_day = least(first_day, d.first), last_day = greatest(last_day, d.last)
      from (select i.match, min(v.day) as first, max(v.day) as last {} group by 1) d
      where m.id = d.match and (d.first < first_day or d.last > last_day))",
                       best_lines_of(fmt::format("select id as match, line as id from ({}) t", theirs))),
           lines);
}

/// A booking names its line. Without that line, the same money could be booked again.
bool has_bookings(StatementWork& work, const std::string& file) {
  return !work.run(R"(
      select from bank_statements s where file_id = $1 and (
        exists (select from breaks b where b.account_id = s.account_id and state = 'closed' and closed_by <> 'settled'
                  and item like 'line %' and split_part(item, ' ', 2)::bigint between first_line and last_line) or
        exists (select from reconciliation_matches where lines[1] between first_line and last_line and reason = 'booked')))",
                   file)
              .empty();
}

/// Of a line and its repeats, the one that is evidence speaks. So what a client has sent never becomes
/// evidence because the bank has a line like it.
void choose_speakers(StatementWork& work, const std::string& firsts, const std::string& value) {
  const auto changed = work.one(fmt::format(R"(
      with touched as (select distinct first from ({}) some_firsts),
      versions as (select first, first as id from touched
                   union all select first, line from touched join bank_statement_repeats using (first)),
      best as (select distinct on (first) first, id from versions join {} v using (id)
               order by first, v.evidence desc, v.ours desc, v.final desc, id),
      changed as (update bank_statement_repeats r set speaks = not speaks from best
                  where r.first = best.first and r.speaks <> (r.line = best.id) returning r.first)
      select array_agg(distinct first) from changed)",
                                            firsts, lines_sql),
                                value)[0];
  if (!changed.is_null()) review_matches(work, changed.c_str());
}

void choose_speakers_of(StatementWork& work, StatementFileId file) {
  choose_speakers(work, R"(
      select r.first from bank_statements s join bank_statement_repeats r on r.line between s.first_line and s.last_line
      where s.file_id = $1
      union all
      select r.first from bank_statements s join bank_statement_repeats r on r.first between s.first_line and s.last_line
      where s.file_id = $1)",
                  to_string(file.uuid));
}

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

/// Such a line counts no more. What was booked for it is open again, and overdue.
void take_back_lacking_lines(StatementWork& work, std::int64_t statement) {
  const std::string lines = work.one(fmt::format(lacking_lines, lines_sql), statement)[0].c_str();
  if (lines.empty()) return;
  const std::string account =
      work.one("select account_id from bank_statements where id = $1", statement)[0].c_str();
  constexpr const char* their_matches =
      "id in (select id from reconciliation_matches where lines[1] = any($1::bigint[]) union all "
      "select id from reconciliation_matches where cardinality(lines) > 1 and lines && $1::bigint[])";
  const std::string entries = work.one(fmt::format("select array(select unnest(entries) from "
                                                   "reconciliation_matches where state = 'matched' and {})",
                                                   their_matches),
                                       lines)[0]
                                  .c_str();
  work.run(reopening("delete from reconciliation_matches", their_matches), lines);
  work.run(
      "update reconciliation_open_items set lacks_line = true where account_id = $1 and not is_line and id = "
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

/// Returns the lines that have lost a repeat, or have taken the place of a first one.
std::string take_out_lines(StatementWork& work, const std::string& account, std::int64_t first,
                           std::int64_t last) {
  work.run(
      reopening("delete from reconciliation_matches",
                "id in (select id from reconciliation_matches where lines[1] between $1 and $2 union all "
                "select id from reconciliation_matches, unnest(lines) line "
                "where cardinality(lines) > 1 and line between $1 and $2)"),
      first, last);
  work.run("delete from reconciliation_open_items where account_id = $1 and is_line and id between $2 and $3",
           account, first, last);
  const auto touched = work.one(R"(
      with own as (delete from bank_statement_repeats where line between $1 and $2 returning first),
      heirs as (select first, min(line) as line from bank_statement_repeats where first between $1 and $2 group by first),
      promoted as (delete from bank_statement_repeats r using heirs where r.line = heirs.line returning r.line, r.statement_id),
      followers as (update bank_statement_repeats r set first = heirs.line from heirs
                    where r.first = heirs.first and r.line <> heirs.line),
      recounted as (update bank_statements s set repeated = repeated - n
                    from (select statement_id, count(*) as n from promoted group by 1) p where s.id = p.statement_id),
      opened as (insert into reconciliation_open_items(account_id, is_line, id)
                 select s.account_id, true, p.line from promoted p
                 join bank_statements s on s.id = p.statement_id where s.stage = 'compared')
      select array(select first from own union all select line from heirs))",
                                first, last);
  return touched[0].c_str();
}
}  // namespace

void count_statements_of(StatementWork& work, StatementFileId file) {
  for (const auto& row : work.run("select id, last_line - first_line + 1 from bank_statements "
                                  "where file_id = $1 and stage = 'apart' and first_day > all(select "
                                  "last_at::date from archive_end) order by id",
                                  to_string(file.uuid))) {
    const auto id = number_in(row[0]), lines = number_in(row[1]);
    const std::string others = work.one(overlapping_statements, id)[0].c_str();
    std::int64_t repeated = 0;
    // A sheet may have only one of the two dates.
    for (const char* day :
         {"coalesce(l.value_date, l.booking_date)", "coalesce(l.booking_date, l.value_date)"})
      for (const Sameness& same : samenesses)
        if (!others.empty() && repeated < lines) repeated += find_repeats(work, id, others, same, day);
    work.run("update bank_statements set stage = 'new', repeated = $2 where id = $1", id, repeated);
  }
  choose_speakers_of(work, file);
  for (const auto& row : work.run("select id from bank_statements where file_id = $1 and stage <> 'apart'",
                                  to_string(file.uuid)))
    take_back_lacking_lines(work, number_in(row[0]));
}

void take_accepted_files(StatementWork& work) {
  for (const auto& row :
       work.run(R"(
         update bank_statements_raw f set standing = 'evidence'
         where standing in ('unconfirmed','faulty')
           and exists (select from records where kind = $1 and name = type_id($2, f.id) and state = 'in_force')
         returning id)",
                std::string(statement_acceptance_type.name), std::string(StatementFileTag::prefix)))
    count_statements_of(work, {uuid_in(row[0])});
}

std::optional<Refusal> withdraw_file(StatementWork& work, StatementFileId file) {
  take_accepted_files(work);
  const auto id = to_string(file.uuid);
  const auto found = read_files(work, "f.id = $1", id);
  if (found.empty()) return no_such_file(file);
  if (found.front().standing == FileStanding::evidence)
    return Refusal{Errc::illegal_transition, "path:id", say_reconciliation("evidence_stays", file.text()),
                   say_reconciliation("a_file_not_accepted")};
  if (!work.run("select from bank_statements, archive_end where file_id = $1 and stage <> 'apart' and "
                "first_day <= last_at::date",
                id)
           .empty())
    return refusal_of_archived();
  if (has_bookings(work, id))
    return Refusal{Errc::illegal_transition, "path:id", say_reconciliation("file_has_bookings", file.text()),
                   say_reconciliation("a_file_without_bookings")};
  work.run("update bank_statements_raw set standing = 'withdrawn' where id = $1", id);
  // The last one first, because it may repeat an earlier one of the same file.
  for (const auto& row : work.run("select id, account_id, first_line, last_line from bank_statements "
                                  "where file_id = $1 and stage <> 'apart' order by id desc",
                                  id)) {
    work.run("update bank_statements set stage = 'apart', repeated = 0 where id = $1", number_in(row[0]));
    choose_speakers(work, "select unnest($1::bigint[]) as first",
                    take_out_lines(work, row[1].c_str(), number_in(row[2]), number_in(row[3])));
  }
  return std::nullopt;
}
}  // namespace settled
