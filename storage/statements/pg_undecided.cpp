#include "storage/statements/pg_undecided.hpp"

#include "storage/statements/pg_items.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
/// The account has balances, and none of them can show yet whether the line of this break is a copy.
bool awaits_a_balance(pqxx::transaction_base& tx, BreakId id) {
  const auto line = best_lines_of("select item_id as id from breaks where id = $1 and item_kind = 'line'");
  const auto query = fmt::format(R"(
      select {} where not {}
        and v.day >= (select max(last_day) from {} s where account_id = v.account_id and stage = 'compared'))",
                                 line, stands_beside_a_balance(), balanced_statements_sql);
  return !tx.exec_params(query, to_string(id.uuid)).empty();
}

/// The lost payment that has booked this break's line since the last comparison.
SettlementId sent_again(pqxx::transaction_base& tx, BreakId id) {
  const auto query = fmt::format(R"(
      select s.id from breaks b join reconciled_accounts r using (account_id)
      join lateral (select v.keys {}) line on true
      join ledger_entries e on e.account_id = b.account_id and sign(e.amount) = sign(b.posting)
                           and e.version > version_before(b.account_id, b.opened_at::date) and e.at > b.opened_at - interval '10 minutes'
      join settlement_transactions s on s.id = e.journal_id
      where b.id = $1 and b.kind = 'unknown_to_us' and b.settlement_id is null and exists (table restored_accounts)
        and (e.version > r.last_version or b.item_id not in (select id from reconciliation_open_items where account_id = b.account_id and is_line))
        and string_to_array(line.keys, ' ') && array[s.reference, left(s.reference, 16), upper(regexp_replace(s.bank_reference, '[^0-9A-Za-z]', '', 'g'))]
      limit 1)",
                                 best_lines_of("select b.item_id as id where b.item_kind = 'line'"));
  const auto found = tx.exec_params(query, to_string(id.uuid));
  return {found.empty() ? Uuid{} : uuid_in(found[0][0])};
}
}  // namespace

std::string booked_to(std::string_view alias) {
  return fmt::format(R"((
      select value::json ->> 'book_to' from records
      where kind = 'break_closing' and name = type_id('brk', {}.id) and state = 'in_force' order by version limit 1))",
                     alias);
}

BreakEvidence read_break_evidence(pqxx::transaction_base& tx, AccountId ours, BreakId id) {
  // The lines of an upload also count against the bank's balances.
  const auto own_line = best_lines_of(R"(
      select b.item_id as id where b.item_kind = 'line'
      union all select id from reconciliation_open_items where account_id = $1 and is_line and b.item_kind in ('gap', 'opening'))");
  constexpr const char* funded_since = R"(
      select from (select at from reconciliation_reports where account_id = $1 order by id desc limit 1) compared,
           unnest(array[b.account_id, b.book_to]) funded(id)
      join ledger_entries e on e.account_id = funded.id join journal_entries j on j.id = e.journal_id
      where e.version > (select version_before(funded.id, compared.at::date))
        and (abs(e.amount) = b.posting or funded.id = b.book_to and e.amount < 0 and j.caller <> 'settled')
        and j.kind = 'funding' and (j.caller <> 'settled' or funded.id = b.book_to)
        -- A report is written at the end of its comparison, which may not have seen the last entries.
        and (e.at > compared.at or j.id in (
          select journal_id from ledger_entries
          where account_id = $1 and version > (select last_version from reconciled_accounts where account_id = $1))))";
  const auto query = fmt::format(R"(
      select coalesce((select v.file_id {} where not v.evidence limit 1),
                      (select f.id from statement_fees g join bank_statements s on s.id = g.statement_id
                       join bank_statements_raw f on f.id = s.file_id and f.standing in ('unconfirmed', 'faulty')
                       where b.item_kind = 'fees' and g.id = b.item_id)) as own_file,
             ({} order by f.id limit 1) as later_file,
             (select min(suggested.id) from {} where suggested.item = b.item) as suggestion, exists ({}) as funded
      from breaks b where b.id = $2)",
                                 own_line, uploads_after_break, suggested_items, funded_since);
  constexpr const char* booked = R"(
      select from breaks b, reconciled_accounts r, lateral (
        select journal_id, at from manual_lines where account_id = b.account_id and amount = b.posting
        union all
        select coalesce(arrival, t.id), ended_at from own_transfers t join settlement_transactions s using (id) where to_account = b.account_id and s.amount = b.posting
        union all
        select t.id, finalized_at from own_transfers t join settlement_transactions s using (id) where from_account = b.account_id and s.amount = -b.posting) own
      where b.id = $1 and b.item_kind in ('line', 'entry') and r.account_id = b.account_id and own.at > b.opened_at - interval '1 minute'
        and (entry_of(b.account_id, own.journal_id, own.at) > r.last_version or not exists (
          select from reconciliation_open_items where account_id = b.account_id and is_line = (b.item_kind = 'line') and id = b.item_id)))";
  BreakEvidence evidence{.sent_again = sent_again(tx, id),
                         .was_booked_by_hand = !tx.exec_params(booked, to_string(id.uuid)).empty()};
  for (const auto& row : tx.exec_params(query, to_string(ours.uuid), to_string(id.uuid))) {
    evidence.own_upload = {uuid_in(row["own_file"])};
    evidence.later_upload = {uuid_in(row["later_file"])};
    evidence.suggestion = row["suggestion"].as<std::int64_t>(0);
    evidence.was_deposited = row["funded"].as<bool>();
  }
  return evidence;
}

CreditEvidence read_credit_evidence(pqxx::transaction_base& tx, BreakId id, AccountId owner) {
  constexpr const char* opposite = R"(
      select o.id from breaks b join breaks o on o.account_id = b.account_id and o.posting = -b.posting and o.settlement_id is null
      where b.id = $1 and (o.state = 'open' or o.closed_by <> 'settled') and not exists (  -- unless this owner has borne it
          select from journal_entries j where for_break = o.id and booked_as in ('break', 'owner')
                                          and entry_of($2, j.id, j.at) is not null) and (exists (
          select from bank_statement_lines own, bank_statement_lines its
          where b.item_kind = 'line' and own.id = b.item_id and o.item_kind = 'line' and its.id = o.item_id
            and b.state <> 'open' and its.id > own.id and (its.reversal and (o.state = 'open' or o.in_suspense <> 0) or its.end_to_end_id = nullif(own.end_to_end_id, '')))
        or exists (
          select from ledger_entries e join journal_entries booked on booked.id = e.journal_id
          join journal_entries given on given.booked_as = 'owner' and given.for_break = booked.for_break and booked.for_settlement is null
          where e.account_id = o.account_id and o.item_kind = 'entry' and e.version = o.item_id and given.account_id = $2)))";
  const auto query = fmt::format(R"(
      with b as (select breaks.*, f.id as file, f.imported_at from breaks
                 join bank_statement_lines l on item_kind = 'line' and l.id = item_id
                 join bank_statements s on s.id = l.statement_id join bank_statements_raw f on f.id = s.file_id where breaks.id = $1),
      unowned as (
        select * from (select distinct on (o.item) o.*, o.state = 'open' or o.in_suspense <> 0 as is_held, {} = 'nothing' as is_ignored
                       from b join breaks o on o.account_id = b.account_id and o.item <> b.item
                       where o.state = 'open' or o.closed_at > b.imported_at - interval '31 days' order by o.item, o.id desc) newest
        where is_held or is_ignored),
      -- A gap that was closed before the file came is none of its making. One that people have ignored ends with the proof.
      gaps as (
        select g.* from b, unowned g, lateral (select * from reconciliation_reports where account_id = b.account_id order by id desc limit 1) r
        where (g.kind = 'unexplained' or g.kind = 'opening_differs' and g.posting < 0) and (g.state = 'open' or g.closed_at > b.imported_at)
          and (g.is_held or r.bank_balance < r.book_balance + r.open_lines - r.open_entries + greatest(r.opening_difference, 0))),
      -- People may have set the copy aside before this file came, or one that names this owner. Otherwise another credit may be the copy,
      -- unless this owner has just got one of about this amount.
      copies as (
        select c.posting from b, unowned c
        where c.kind = 'unknown_to_us' and c.posting > 0 and c.opened_at < (select max(coalesce(closed_at, now())) from gaps)
          and (c.closed_at between (select min(opened_at) from gaps) and b.imported_at
               or c.closed_at > b.imported_at and strpos(c.detail, type_id('acc', $2)) > 0
               or (c.closed_at > b.imported_at or c.state = 'open' and abs(c.posting - b.posting) <= b.posting / 10)
                  and not exists (select from ledger_entries where account_id = $2 and abs(amount + b.posting) <= b.posting / 10
                                                               and version > (select version_before($2, b.imported_at::date - 31)))))
      select gap.id from b, gaps gap
      where -2 * ((select sum(posting) from gaps) + (select coalesce(sum(posting), 0) from copies)) >= b.posting
        and exists (select from bank_statements where account_id = b.account_id and file_id <> b.file and stage <> 'apart')
      order by gap.posting limit 1)",
                                 booked_to("o"));
  const auto first_break = [&](const std::string& select) {
    const auto rows = tx.exec_params(select, to_string(id.uuid), to_string(owner.uuid));
    return BreakId{rows.empty() ? Uuid{} : uuid_in(rows[0][0])};
  };
  return {first_break(opposite), awaits_a_balance(tx, id), first_break(query)};
}

}  // namespace settled
