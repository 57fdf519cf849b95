// Of the lines that tell of one booking, the first one counts, and the others are its repeats.
#include "domain/reconciliation/repeats.hpp"
#include "storage/pg/pg_copy.hpp"
#include "storage/statements/pg_files.hpp"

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
    where s.id = $1 and t.id <> s.id and t.first_line <= t.last_line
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

/// `ids` is an array.
std::map<std::int64_t, StatementSpan> read_spans(StatementWork& work, const std::string& ids) {
  std::map<std::int64_t, StatementSpan> spans;
  for (const auto& row :
       work.run(fmt::format("select id, format, {}, {}, trim_scale(opening), trim_scale(closing) "
                            "from bank_statements where id = any($1::bigint[])",
                            day_number("first_day"), day_number("last_day")),
                ids))
    spans[number_in(row[0])] = {statement_format_from(row[1].c_str()).value(), row[2].as<DayNumber>(),
                                row[3].as<DayNumber>(), row[4].c_str(), row[5].c_str()};
  for (const auto& row :
       work.run(fmt::format(R"(
         select s.id, {}, count(*) from bank_statements s join bank_statement_lines l on l.id between s.first_line and s.last_line
         where s.id = any($1::bigint[]) and l.minor is not null group by 1, 2)",
                            day_number("coalesce(l.booking_date, l.value_date, s.last_day)")),
                ids))
    spans.at(number_in(row[0])).lines_of_day[row[1].as<DayNumber>()] = row[2].as<std::size_t>();
  return spans;
}

/// The lines of the statement {0}, and those of the others {1} that are no repeats, in the order of their
/// amounts.
constexpr const char* lines_to_compare = R"(
    select l.id, l.minor, s.id, {2}, {3}, case when l.ours then l.keys else '' end, l.reference, l.end_to_end_id, l.bank_reference,
           l.counterparty_name, l.counterparty_account, left(l.description, 500), l.time, left(l.keys, 16) collate "C" as key,
           l.takes_back
    from bank_statements s join bank_statement_lines l on l.id between s.first_line and s.last_line
    where s.id = any({0} || '{1}'::bigint[]) and l.minor is not null
      and not exists (select from bank_statement_repeats r where r.line = l.id)
      and not exists (select from bank_statement_repeats r where r.first = l.id and r.statement_id <> all('{1}'::bigint[]))
    order by l.minor, key, l.id)";

std::vector<LinePair> find_pairs(StatementWork& work, std::int64_t statement, const std::string& others) {
  auto ids = others;
  const auto spans = read_spans(work, ids.insert(1, std::to_string(statement) + ','));
  RepeatFinder finder;
  std::vector<ComparedLine> fresh, earlier;
  std::int64_t amount = 0;
  std::string key;
  const auto query = fmt::format(lines_to_compare, std::to_string(statement) + "::bigint", others,
                                 day_number("coalesce(l.booking_date, l.value_date, s.last_day)"),
                                 day_number("coalesce(l.value_date, l.booking_date, s.last_day)"));
  copy_out(work.handle(), query, [&](std::span<const PgText> row) {
    const auto number = [&](std::size_t n) { return integer_from<std::int64_t>(row[n]); };
    const auto text = [&](std::size_t n) { return std::string(row[n].value_or("")); };
    // Memory is bounded: so many lines of one amount are compared with those that have like references.
    constexpr std::size_t lines_max = 50'000;
    const auto held = fresh.size() + earlier.size();
    const bool has_other_key = std::exchange(key, text(13)) != text(13);
    if (std::exchange(amount, number(1)) != number(1) || held >= (has_other_key ? lines_max : 10 * lines_max))
      finder.compare(std::exchange(fresh, {}), std::exchange(earlier, {}));
    (number(2) == statement ? fresh : earlier)
        .push_back({number(0), amount, &spans.at(number(2)), integer_from<DayNumber>(row[3]),
                    integer_from<DayNumber>(row[4]), text(5), text(6), text(7), text(8), text(9), text(10),
                    text(11), text(12), text(14) == "t"});
  });
  finder.compare(fresh, earlier);
  return finder.pairs();
}

/// Returns how many are certain.
std::int64_t find_repeats(StatementWork& work, std::int64_t statement, const std::string& others) {
  std::vector<std::int64_t> doubtful, their_firsts;
  std::int64_t repeated = 0;
  CopyIn repeats(work.handle(), "bank_statement_repeats(line, statement_id, first)");
  for (const LinePair& pair : find_pairs(work, statement, others))
    if (pair.is_certain) {
      repeats.number(pair.later).number(statement).number(pair.earlier).end_row();
      ++repeated;
    } else {
      doubtful.push_back(pair.later);
      their_firsts.push_back(pair.earlier);
    }
  repeats.flush();
  work.run(
      "update bank_statement_lines l set may_repeat = p.first from unnest($1::bigint[], $2::bigint[]) "
      "p(line, first) "
      "where l.id = p.line",
      array_text(doubtful), array_text(their_firsts));
  return repeated;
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
              R"(id in (select id from ({}) t) and reason not in ('reference','booked','fees') and (reason <> 'by_hand' or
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

void choose_speakers_of(StatementWork& work, StatementFileId file) {
  choose_speakers(work, R"(
      select r.first from bank_statements s join bank_statement_repeats r on r.line between s.first_line and s.last_line
      where s.file_id = $1
      union all
      select r.first from bank_statements s join bank_statement_repeats r on r.first between s.first_line and s.last_line
      where s.file_id = $1)",
                  to_string(file.uuid));
}

}  // namespace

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

std::string statements_overlapping(StatementWork& work, std::int64_t statement) {
  return work.one(overlapping_statements, statement)[0].c_str();
}

void count_statements_of(StatementWork& work, StatementFileId file, WithErrors with_errors) {
  for (const auto& row :
       work.run("select id from bank_statements where file_id = $1 and stage = 'apart' and "
                "(errors = 0 or $2) and first_day > all(select last_at::date from archive_end) order by id",
                to_string(file.uuid), with_errors == WithErrors::count)) {
    const auto id = number_in(row[0]);
    const auto others = statements_overlapping(work, id);
    work.run("update bank_statements set stage = 'new', repeated = $2 where id = $1", id,
             others.empty() ? 0 : find_repeats(work, id, others));
  }
  choose_speakers_of(work, file);
  for (const auto& row : work.run("select id from bank_statements where file_id = $1 and stage <> 'apart'",
                                  to_string(file.uuid)))
    set_lines_aside(work, number_in(row[0]));
}
}  // namespace settled
