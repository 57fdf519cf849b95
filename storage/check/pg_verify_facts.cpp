// The audits of tries, of facts, and of the tables of the hub.
#include "storage/check/pg_scope.hpp"
#include "storage/check/pg_verify.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_facts.hpp"
#include "storage/rows/pg_settlement_row.hpp"

#include <set>

namespace settled {
namespace {
constexpr SqlCheck fact_audits[] = {
    {"not credited", R"(
      select 'set:' || s.id, 'an open break, a refund or a booking: one of them', ways || ' of them'
      from settlement_transactions s,
           lateral (select (select count(*) from breaks where settlement_id = s.id and kind = 'not_credited' and state = 'open')
                         + (select count(*) from journal_entries where for_settlement = s.id and booked_as = 'not_credited')
                         + (s.refunded > 0)::int as ways) counted
      where s.kind = 'collection' and s.status = 'COMPLETED' and ways <> 1
        and s.credit_account in (select id from accounts where kind = 'suspense'))"},

    {"return", R"(
      select 'set:' || s.id, 'returns of ' || coalesce(f.total, 0) || ' to the payer of a payment',
             s.returned || ' returned, ' || s.status::text || case when s.compensated_by is null then '' else ', compensated' end
      from (select id from settlement_transactions where returned <> 0
            union select settlement_id from payment_facts where kind = 'credited') known
      join settlement_transactions s using (id)
      left join (select settlement_id as id, sum(amount) as total from payment_facts where kind = 'credited' group by 1) f using (id)
      where case when s.compensated_by is not null then s.returned <> 0
                 else s.status <> 'COMPLETED' or s.returned <> least(s.amount, coalesce(f.total, 0)) end
      union all
      select 'jrn:' || j.id, 'one return of ' || j.amount || ' to the payer of a payment', count(e.journal_id) || ' of them'
      from journal_entries j
      left join payment_facts f on f.journal_id = j.id and f.kind = 'credited' and f.amount = j.amount
      left join settlement_transactions s on s.id = f.settlement_id and s.credit_account = j.account_id
      left join ledger_entries e on e.journal_id = j.id and e.account_id = s.debit_account and e.amount = -j.amount
      where j.kind = 'return' group by j.id, j.amount having count(e.journal_id) <> 1)"},
    {"fact", R"(
      select 'set:' || f.settlement_id, 'a payment, and a journal for its fact ' || f.kind,
             case when s.id is null then 'no payment' else 'no journal jrn:' || f.journal_id end
      from payment_facts f left join settlement_transactions s on s.id = f.settlement_id
      left join journal_entries j on j.id = f.journal_id
      where s.id is null or (f.journal_id is not null and j.id is null and f.journal_id > all(select last_journal from archive_end)))"},
    // Not reported: what two people have charged later, for a bank that had paid or had taken its return
    // back.
    {"second try", R"(
      with tries as (
        select case when job is null then coalesce(payout, first_try, id) else coalesce(first_try, payout, id) end as obligation, id, amount - returned as charged,
               case when payout is null then amount else coalesce(
                 (select payout_amount from settlement_transactions first where first.id = s.payout), 0) end as owed
        from settlement_transactions s
        where status = 'COMPLETED' and compensated_by is null and returned < amount and (payout is not null or not allow_repeat)
          and (first_try is not null or payout is not null or id in (select first_try from settlement_transactions where first_try is not null))
          and flow::text in ('between_banks','payout_slice','disbursement')
          and not exists (select from their_events e
                          where e.subject = s.id and e.kind in ('settlement.rolled_back','settlement.return_undone')))
      select 'set:' || obligation, 'a charge of ' || max(owed) || ' at most', sum(charged) || ' by ' || count(*) || ' tries'
      from tries group by obligation having sum(charged) > max(owed))"},
    {"stopped try", R"(
      select 'set:' || s.id, 'no try after it was ' || s.stopped, 'set:' || next.id
      from settlement_transactions s join settlement_transactions next on next.parent = s.id and next.payout = s.payout
      where s.stopped = 'dismissed' or s.stopped = 'recalled' and next.status = 'COMPLETED' and next.created_at > (
        select min(approved_at) from operator_actions where settlement_id = s.id and kind = 'recall' and state = 'approved')
      union all
      select 'set:' || s.id, 'its first try set:' || s.first_try, 'none'
      from settlement_transactions s left join settlement_transactions first on first.id = s.first_try
      where s.first_try is not null and first.id is null and (s.first_try <= (table last_archived)) is not true)"},
    // Money is released by the bank's word, by two people, or because the file has provably not arrived.
    {"filed payment", R"(
      select 'set:' || p.settlement_id, 'a payment that its file ' || type_id('fil', p.file_id) || ' has as ' || p.status,
             case when f.id is null then 'no file' when s.id is null then 'no payment' else s.status::text end
      from bank_file_payments p left join bank_files f on f.id = p.file_id and not f.incoming
      left join settlement_transactions s on s.id = p.settlement_id
      where p.file_id is not null
        and (f.id is null or s.id is null and (p.settlement_id <= (table last_archived)) is not true
             or s.status in ('FAILED','ROLLED_BACK') and p.status in ('filed','doubted') and f.state = 'delivered'
                and not exists (select from payment_facts where settlement_id = s.id)
                and not exists (select from operator_actions a
                                where a.state = 'approved' and s.id = any(a.settlements || a.settlement_id))))"},
    {"hub settlement", R"(
      select 'hub settlement ' || settlement, 'a row for its ' || what, 'none'
      from (select settlement, 'accounts' from hub_accounts union select settlement, 'notices' from hub_notices
            union select settlement, 'steps' from hub_steps) named(settlement, what)
      where settlement not in (select id from hub_settlements)
      union all
      select 'hub settlement ' || settlement, 'steps without a gap', count(*) || ' from ' || min(number) || ' to ' || max(number)
      from hub_steps group by settlement having max(number) - min(number) + 1 <> count(*))"},
    {"hub notice", R"(
      select 'hub settlement ' || n.settlement || ', notice ' || n.reference, 'an accepted notice with a line of a statement',
             n.verdict || case when e.notice_id is null then ', without a line' else '' end
      from hub_notices n left join hub_evidence e on e.notice_id = n.id
      where (n.evidence or e.notice_id is not null) and not (n.evidence and e.notice_id is not null and n.verdict = 'accepted'))"},
};

/// A line that is younger may not have been compared yet.
constexpr Micros time_to_compare = 60'000'000;

/// The database of an earlier release is checked as it is. The columns that it lacks are read as empty.
std::string columns_of_later_schemas(pqxx::transaction_base& tx) {
  std::set<std::string> there;
  for (const auto& row :
       tx.exec("select attname from pg_attribute where attrelid = to_regclass('settlement_transactions')"))
    there.emplace(row[0].c_str());
  std::string lacking;
  for (const auto& column : columns_of_settlements())
    if (!there.contains(column.name)) lacking.append(", '' as ").append(column.name);
  return lacking;
}
}  // namespace

std::span<const SqlCheck> sql_fact_audits() { return fact_audits; }

std::vector<OverCredit> over_credited(pqxx::transaction_base& tx) {
  const auto now = micros_from(tx.exec1("select now()")[0].c_str());
  const auto older = tables_of_older_schema(tx);
  std::vector<Settlement> returned;
  std::vector<SettlementId> ids;
  for (const auto& row :
       tx.exec("select " + settlement_columns + R"( from (select *)" + columns_of_later_schemas(tx) +
               R"( from settlement_transactions) s
      where returned <> 0 and status = 'COMPLETED' and kind <> 'collection'
        and id not in (select settlement_id from breaks where state = 'open' and settlement_id is not null))"))
    ids.push_back(returned.emplace_back(settlement_from_row(row)).id);

  auto facts = read_facts(tx, ids, older);
  std::vector<OverCredit> found;
  for (const Settlement& s : returned) {
    const auto& of_it = facts[s.id];
    const bool may_be_ahead = std::ranges::any_of(of_it, [&](const PaymentFact& fact) {
      return fact.kind == FactKind::debited && fact.at > now - time_to_compare;
    });
    if (const auto owed = position_of(s, of_it, Reliance::all).to_payer; owed < 0 && !may_be_ahead)
      found.push_back({s.id, s.returned, s.returned + owed});
  }
  return found;
}

}  // namespace settled
