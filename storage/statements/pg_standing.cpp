// A file becomes evidence, is withdrawn, or is taken back by two people.
#include "domain/archived.hpp"
#include "storage/statements/pg_files.hpp"
#include "text/catalogue/banks/reconciliation.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
/// A booking names its line. Without that line, the same money could be booked again.
bool has_bookings(StatementWork& work, const std::string& file) {
  return !work.run(R"(
      select from bank_statements s where file_id = $1 and (
        exists (select from breaks b where b.account_id = s.account_id and state = 'closed' and closed_by <> 'settled'
                  and item_kind = 'line' and item_id between first_line and last_line) or
        exists (select from reconciliation_matches where lines[1] between first_line and last_line and reason = 'booked')))",
                   file)
              .empty();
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
/// The statements that count, of the file's accounts and about its days.
std::string statements_near(StatementWork& work, const std::string& file) {
  return work
      .one(R"(
      select array(select distinct t.id from bank_statements s
                   join bank_statements t on t.account_id = s.account_id and t.stage <> 'apart'
                                         and t.last_day >= s.first_day - 7 and t.first_day <= s.last_day + 7
                   where s.file_id = $1 and t.first_day > all(select last_at::date from archive_end) order by 1))",
           file)[0]
      .c_str();
}

/// Which lines give way depends on the standing of their files.
void set_lines_aside_anew(StatementWork& work, const std::string& statements) {
  if (!count_lines_again(work, statements)) return;
  for (const auto& row : work.run("select unnest($1::bigint[])", statements))
    set_lines_aside(work, number_in(row[0]));
}

bool repeats_a_line_aside(StatementWork& work, const std::string& file) {
  return !work.run(R"(
      select from bank_statements s join bank_statement_repeats r on r.line between s.first_line and s.last_line
      join bank_statement_lines l on l.id = r.first where s.file_id = $1 and l.minor is null limit 1)",
                   file)
              .empty();
}

void take_out_file(StatementWork& work, const std::string& file) {
  work.run("update bank_statements_raw set standing = 'withdrawn' where id = $1", file);
  // The last one first, because it may repeat an earlier one of the same file.
  for (const auto& row : work.run("select id, account_id, first_line, last_line from bank_statements "
                                  "where file_id = $1 and stage <> 'apart' order by id desc",
                                  file)) {
    work.run("update bank_statements set stage = 'apart', repeated = 0 where id = $1", number_in(row[0]));
    choose_speakers(work, "select unnest($1::bigint[]) as first",
                    take_out_lines(work, row[1].c_str(), number_in(row[2]), number_in(row[3])));
  }
  set_lines_aside_anew(work, statements_near(work, file));
}

/// The lines that count on the word of the statement $1: its own, and those for which it alone is evidence.
constexpr const char* lines_on_its_word = R"(
    select array(
      select coalesce(r.first, l.id) from bank_statements s join bank_statement_lines l on l.id between s.first_line and s.last_line
      left join bank_statement_repeats r on r.line = l.id
      where s.id = $1 and (r.first is null or not exists (
        select from {} v where v.evidence and v.file_id <> s.file_id
          and v.id = any(r.first || array(select line from bank_statement_repeats where first = r.first))))))";

/// What was booked because of these lines must find another line of evidence, or is a break at once. A
/// payment that its bank has confirmed does not depend on them.
void doubt_what_followed(StatementWork& work, const std::string& account, const std::string& lines) {
  const std::string entries = end_matches_of(work, lines);
  work.run(fmt::format(R"(
      update reconciliation_open_items o set lacks_line = true, taken_back = true
      from {} v
      where o.account_id = $1 and not o.is_line and v.account_id = $1 and v.version = o.id
        and (v.is_our_booking and v.for_item_kind = 'line' and v.for_item_id in (select unnest($3::bigint[]))
             or o.id in (select unnest($2::bigint[]))
                and (v.is_our_booking or v.settlement_id <> v.journal_id  -- a compensation
                     or exists (select from events where subject = v.journal_id and kind = 'statement.shows_payment'))))",
                       entries_sql),
           account, entries, lines);
  work.run(R"(
      with gone as (delete from hub_evidence where line in (select unnest($1::bigint[])) returning notice_id)
      update hub_notices set evidence = false where id in (table gone))",
           lines);
}

/// Files in one of these standings that have a record of this kind.
pqxx::result files_with_record(StatementWork& work, const RecordType& kind, const char* standings) {
  return work.run(fmt::format(R"(
      select id from bank_statements_raw f where standing in ({})
        and exists (select from records where kind = $1 and name = type_id($2, f.id) and state = 'in_force') order by id)",
                              standings),
                  std::string(kind.name), std::string(StatementFileTag::prefix));
}
}  // namespace

void follow_decisions_on_files(StatementWork& work) {
  for (const auto& file :
       files_with_record(work, statement_retraction_type, "'unconfirmed','faulty','evidence'")) {
    const std::string id = file[0].c_str();
    for (const auto& row :
         work.run("select id, account_id from bank_statements where file_id = $1 and stage = 'compared'", id))
      doubt_what_followed(work, row[1].c_str(),
                          work.one(fmt::format(lines_on_its_word, lines_sql), number_in(row[0]))[0].c_str());
    take_out_file(work, id);
  }
  for (const auto& file : files_with_record(work, statement_acceptance_type, "'unconfirmed','faulty'")) {
    const std::string id = file[0].c_str();
    work.run("update bank_statements_raw set standing = 'evidence' where id = $1", id);
    count_lines_again(
        work, work.one("select array(select id from bank_statements where file_id = $1)", id)[0].c_str());
    count_statements_of(work, {uuid_in(file[0])}, WithErrors::count);
    if (repeats_a_line_aside(work, id)) set_lines_aside_anew(work, statements_near(work, id));
  }
}

std::optional<Refusal> withdraw_file(StatementWork& work, StatementFileId file) {
  follow_decisions_on_files(work);
  const auto id = to_string(file.uuid);
  const auto found = read_files(work, "f.id = $1", id);
  if (found.empty()) return no_such_file(file);
  if (found.front().standing == FileStanding::evidence)
    return Refusal{Errc::illegal_transition, input::subject,
                   say_reconciliation("evidence_stays", file.text()),
                   say_reconciliation("two_take_it_back", file.text())};
  if (found.front().archived) return in_the_archive();
  if (found.front().standing != FileStanding::withdrawn && has_bookings(work, id))
    return Refusal{Errc::illegal_transition, input::subject,
                   say_reconciliation("file_has_bookings", file.text()),
                   say_reconciliation("two_take_it_back", file.text())};
  take_out_file(work, id);
  return std::nullopt;
}
}  // namespace settled
