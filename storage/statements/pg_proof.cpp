// The proof of an account for a day, and the report of each comparison.
#include "storage/statements/pg_fees.hpp"
#include "storage/statements/pg_matches.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
// An item is open at the end of the day $2 if it is not matched, or if the other side of its match came
// later.
constexpr const char* matches_over_night = R"(
    from reconciliation_matches where account_id = $1 and first_day < last_day and first_day <= $2::date
      and last_day > $2::date and state = 'matched' and reason <> 'opening')";

std::string lines_open_then() {
  return fmt::format(
      "select id from reconciliation_open_items where account_id = $1 and is_line union all select "
      "unnest(lines) {}",
      matches_over_night);
}

/// Without those from before the first statement, which belong to its opening balance.
std::string entries_open_then() {
  return fmt::format(R"(
      select o.id from reconciliation_open_items o where o.account_id = $1 and not is_line
        and o.id > (select version_before($1, first_day) from reconciled_accounts where account_id = $1)
      union all select unnest(entries) {}
      union all select generate_series(last_version + 1, version_before($1, $2::date + 1))
                from reconciled_accounts where account_id = $1)",
                     matches_over_night);
}

constexpr const char* until_then = "v.day <= $2::date";

/// A statement of several days has the balance of each: its closing balance, less the later lines. Of several
/// for one day, evidence comes first, and then the one that no other follows.
void read_bank_balance(StatementWork& work, Proof& proof) {
  const auto found = work.run(fmt::format(R"(
      with candidates as not materialized (
        select s.*, f.standing = 'evidence' as evidence from bank_statements s join bank_statements_raw f on f.id = s.file_id
        where account_id = $1 and stage = 'compared' and final and closing is not null and first_day <= $2::date)
      select {} - case when s.last_day > $2::date then
               (select {} from {} v where v.id between s.first_line and s.last_line and v.day > $2::date) else 0 end,
             least(s.last_day, $2::date), s.evidence
      from (select * from candidates s where last_day >= (select least(max(last_day), $2::date) from candidates)
            order by evidence desc,
                     exists (select from candidates t where t.last_day = s.last_day and t.opening = s.closing
                                                        and t.opening <> t.closing),
                     last_day, id desc limit 1) s)",
                                          bounded("s.closing * s.scale"), bounded("sum(v.minor)"), lines_sql),
                              to_string(proof.account.id.uuid), proof.day);
  if (found.empty()) return;
  proof.bank_balance = number_in(found[0][0]);
  proof.bank_day = found[0][1].c_str();
  proof.evidence = found[0][2].as<bool>();
}

void read_book_balance(StatementWork& work, Proof& proof) {
  const auto row = work.one(R"(
      select (select balance_after from ledger_entries
              where account_id = $1 and version = (select version_before($1, $2::date + 1))),
             a.opening
             - coalesce((select balance_after from ledger_entries where account_id = $1 and version = a.first_version), 0)
             - coalesce((select sum(amount) from reconciliation_matches
                         where account_id = $1 and reason = 'opening' and state = 'matched' and last_day <= $2::date), 0)
             - coalesce((select sum(e.amount) from reconciliation_open_items o
                         join ledger_entries e on e.account_id = $1 and e.version = o.id
                         where o.account_id = $1 and not o.is_line and o.id <= (select version_before($1, a.first_day))), 0)
      from reconciled_accounts a where a.account_id = $1)",
                            to_string(proof.account.id.uuid), proof.day);
  proof.book_balance = number_in(row[0]);
  proof.opening_difference = number_in(row[1]);
}

ReconciliationReport report_from(const pqxx::row& row, Account account) {
  ReconciliationReport report{.id = number_in(row["id"]),
                              .at = micros_from(row["at"].c_str()),
                              .proof = {.account = std::move(account),
                                        .day = row["day"].c_str(),
                                        .book_balance = number_in(row["book_balance"]),
                                        .open_lines = number_in(row["open_lines"]),
                                        .open_entries = number_in(row["open_entries"]),
                                        .opening_difference = number_in(row["opening_difference"]),
                                        .bank_day = row["bank_day"].c_str(),
                                        .evidence = row["evidence"].as<bool>()},
                              .lines = number_in(row["lines"]),
                              .unmatched_lines = number_in(row["unmatched_lines"]),
                              .unmatched_entries = number_in(row["unmatched_entries"]),
                              .suggestions = number_in(row["suggestions"]),
                              .breaks = number_in(row["breaks"]),
                              .lost = number_in(row["lost"])};
  if (!row["bank_balance"].is_null()) report.proof.bank_balance = number_in(row["bank_balance"]);
  return report;
}
}  // namespace

std::optional<Proof> read_proof(StatementWork& work, const Account& account, std::string day,
                                bool with_items) {
  const auto id = to_string(account.id.uuid);
  const auto days = work.one(R"(
      select (select max(last_day) from bank_statements where account_id = $1 and stage = 'compared'),
             (select first_day from reconciled_accounts where account_id = $1))",
                             id);
  if (day.empty()) day = days[0].c_str();
  if (days[0].is_null() || days[1].is_null() || day < days[1].c_str()) return std::nullopt;
  Proof proof{.account = account, .day = day};
  read_bank_balance(work, proof);
  read_book_balance(work, proof);
  const auto lines = work.one(fmt::format("select count(*), {} {} where {}", bounded("sum(v.minor)"),
                                          best_lines_of(lines_open_then()), until_then),
                              id, day);
  const auto entries = work.one(fmt::format(R"(
      select count(*), {} from ({}) i join ledger_entries e on e.account_id = $1 and e.version = i.id
      where e.at::date <= $2::date)",
                                            bounded("sum(e.amount)"), entries_open_then()),
                                id, day);
  proof.open_line_count = number_in(lines[0]);
  proof.open_fees = -read_unbooked_fees(work.transaction(), account.id, day);
  proof.open_lines = number_in(lines[1]) + proof.open_fees;
  proof.open_entry_count = number_in(entries[0]);
  proof.open_entries = number_in(entries[1]);
  if (!with_items) return proof;
  proof.items = view_lines(work, account, lines_open_then(), day, until_then);
  for (ItemView& entry : view_entries(work, account, entries_open_then(), day, until_then))
    proof.items.push_back(std::move(entry));
  return proof;
}

std::optional<ReconciliationReport> write_report(StatementWork& work, AccountId account, std::int64_t lost) {
  const auto proof = read_proof(work, read_our_account(work, account).value(), "", false);
  if (!proof) return std::nullopt;
  const auto row =
      work.one(R"(
      insert into reconciliation_reports(account_id, day, book_balance, open_lines, open_entries, opening_difference,
        bank_balance, bank_day, evidence, lines, unmatched_lines, unmatched_entries, suggestions, breaks, lost)
      select $1::uuid, $2::date, $3, $4, $5, $6, $7, nullif($8, '')::date, $9,
        (select coalesce(sum(last_line - first_line + 1 - repeated), 0) from bank_statements
         where account_id = $1 and stage = 'compared' and last_day > $2::date - 31),
        $10, $11,
        (select count(*) from reconciliation_matches where account_id = $1 and state = 'suggested'),
        (select count(*) from breaks where account_id = $1 and state = 'open'), $12
      returning *)",
               to_string(account.uuid), proof->day, proof->book_balance, proof->open_lines,
               proof->open_entries, proof->opening_difference, proof->bank_balance, proof->bank_day,
               proof->evidence, proof->open_line_count, proof->open_entry_count, lost);
  return report_from(row, proof->account);
}

std::vector<ReconciliationReport> read_reports(StatementWork& work, const std::string& which,
                                               const std::string& value) {
  std::vector<ReconciliationReport> reports;
  for (const auto& row : work.run("select * from reconciliation_reports r where " + which, value))
    reports.push_back(report_from(row, read_our_account(work, {uuid_in(row["account_id"])}).value()));
  return reports;
}
}  // namespace settled
