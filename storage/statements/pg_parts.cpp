#include "storage/statements/pg_parts.hpp"

#include "storage/pg/pg_array.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
constexpr const char* sums_to_look_at = R"(
  select array_agg(l.id) from (
      select l.* from bank_statements b join bank_statement_lines l on l.id between b.first_line and b.last_line
      where b.account_id = $1 and b.stage = 'new'
    union all
      select l.* from reconciliation_open_items o left join bank_statement_repeats r on r.first = o.id and r.speaks
      join bank_statement_lines l on l.id = coalesce(r.line, o.id) where o.account_id = $1 and o.is_line) l
  where minor < 0 and not takes_back and case when ours then strpos(keys, ' ') > 0 else strpos(' ' || keys, ' SF') > 0 end)";

// The bank may have left out of its sum what it has called a duplicate, and what people have found unpaid.
constexpr const char* insert_parts_of_sums = R"(
  with named as (
    select distinct l.id as line, -l.minor as debit, coalesce(l.charges * b.scale, 0) as charges, s.id, s.reference, s.amount,
           p.status <> 'doubted' and s.status <> 'ROLLED_BACK' as is_due
    from bank_statement_lines l join bank_statements b on b.id = l.statement_id, unnest(string_to_array(l.keys, ' ')) key,
      lateral (select * from bank_file_payments where l.ours and reference >= key collate "C" and reference < key || '~' collate "C"
               union all
               select p.* from bank_files f join bank_file_payments p on p.file_id = f.id
               where not l.ours and not f.incoming and left(f.message_id, 16) = left(key, 16) and starts_with(f.message_id, key)
                 and p.status not in ('rejected','withdrawn')) p,
      lateral (select * from settlement_transactions where id = p.settlement_id offset 0) s
    where l.id = any($2::bigint[]) and s.credit_account = $1
      and not exists (select from bank_statement_parts known where known.line = l.id offset 0)
  ), summed as (
    select *, sum(amount) over line in (debit, debit - charges) as all_fit,
              sum(amount) filter (where is_due) over line in (debit, debit - charges) as due_fit
    from named window line as (partition by line))
  insert into bank_statement_parts(line, n, settlement_id, reference, minor)
  select line, row_number() over (partition by line order by id), id, reference, case when all_fit or due_fit then -amount end
  from summed where all_fit or is_due)";
}  // namespace

void insert_parts(StatementWork& work, const std::vector<WrittenPart>& parts) {
  using enum PgArray::Of;
  PgArray lines(int8), amounts(int8), references(text), reasons(text);
  for (const WrittenPart& part : parts) {
    lines.int8(part.line);
    amounts.int8(part.minor);
    references.text(part.reference);
    reasons.text(part.return_reason);
  }
  work.run(R"(
      insert into bank_statement_parts(line, n, settlement_id, reference, minor, return_reason)
      select t.line, t.n, p.settlement_id, p.reference, t.minor, t.reason
      from unnest($1::bigint[], $2::bigint[], $3::text[], $4::text[]) with ordinality t(line, minor, key, reason, n),
           lateral (select * from bank_file_payments
                    where reference >= key collate "C" and reference < key || '~' collate "C" limit 1) p)",
           pqxx::binarystring(lines.bytes()), pqxx::binarystring(amounts.bytes()),
           pqxx::binarystring(references.bytes()), pqxx::binarystring(reasons.bytes()));
}

std::unordered_map<std::int64_t, std::string> find_parts(StatementWork& work, const std::string& account) {
  std::unordered_map<std::int64_t, std::string> references;
  const std::string sums = work.one(sums_to_look_at, account)[0].c_str();
  if (sums.empty()) return references;
  // A report may have refused one of them since.
  work.run("delete from bank_statement_parts where line = any($1::bigint[]) and minor is null", sums);
  work.run(insert_parts_of_sums, account, sums);
  for (const auto& row : work.run(R"(
         select coalesce(r.first, p.line), string_agg(distinct p.reference, ' ')
         from bank_statement_parts p join bank_statement_lines l on l.id = p.line left join bank_statement_repeats r on r.line = p.line
         where p.line = any($1::bigint[]) and not l.ours and r.speaks is not false group by 1)",
                                  sums))
    references.emplace(number_in(row[0]), row[1].c_str());
  return references;
}

void note_matched_returns(StatementWork& work, const std::string& account, const std::string& which) {
  work.run(fmt::format(R"(
      insert into bank_statement_parts(line, n, settlement_id, reference, minor, entry)
      select m.lines[1], -e.version, f.settlement_id, '', e.amount, e.version
      from reconciliation_matches m, unnest(m.entries) v(version),
           lateral (select * from ledger_entries where account_id = $1 and version = v.version offset 0) e,
           lateral (select * from payment_facts where journal_id = e.journal_id limit 1) f
      where m.account_id = $1 and {} and m.state = 'matched' and m.reason not in ('reference','booked') and e.amount > 0
        and cardinality(m.lines) > 0 and not exists (select from bank_statement_lines where id = any(m.lines) and ours)
      on conflict do nothing)",
                       which),
           account);
}

}  // namespace settled
