#include "storage/check/pg_verify.hpp"

namespace settled {
namespace {

constexpr SqlCheck payout_audits[] = {
    {"payout slices", R"(
      select 'set:' || s.payout, 'slices of ' || coalesce(first.payout_amount, 0), 'slices of ' || sum(s.amount)
      from settlement_transactions s left join settlement_transactions first on first.id = s.payout
      where s.payout is not null and not exists (select from settlement_transactions next where next.parent = s.id)
      group by s.payout, first.payout_amount having sum(s.amount) is distinct from first.payout_amount)"},
    // A slice that two people have booked late had ended unpaid, too.
    {"followed slice", R"(
      select 'set:' || s.id, 'ended unpaid or returned before set:' || next.id, s.status::text
      from settlement_transactions s join settlement_transactions next on next.parent = s.id
      where s.payout is not null and not exists (
        select from their_events e where e.subject = s.id and e.kind in ('settlement.failed', 'settlement.rolled_back', 'settlement.returned')))"},
    {"bank file", R"(
      select type_id('fil', f.id), f.payments || ' payments that were recorded for ' || f.connector, count(s.id) || ' of them'
      from bank_files f left join bank_file_payments p on p.file_id = f.id
      left join settlement_transactions s
        on s.id = p.settlement_id and p.reference = s.reference and s.connector = f.connector and s.accepted_at is not null
      where not f.incoming and f.state <> 'withdrawn' and f.message_id not like 'SN%'
      group by f.id having count(*) filter (where s.id is not null or p.settlement_id <= (table last_archived)) <> f.payments)"},
};

}  // namespace

std::span<const SqlCheck> sql_payout_audits() { return payout_audits; }

SqlCheck sql_single_return_audit() {
  return {"return", R"(
      select coalesce('set:' || s.id, 'jrn:' || j.id), 'one return of ' || coalesce(s.returned, 0) || ' to the payer of a payment',
             'a journal of ' || coalesce(j.amount, 0)
      from (select * from settlement_transactions where returned <> 0 and not exists (
              select from their_events e where e.subject = id and e.kind = 'settlement.returned' and seq <= (select seq from chain_start))) s
      full join (select * from journal_entries where kind = 'return') j on j.idem_key = 'return of ' || type_id('set', s.id)
      where (s.status = 'COMPLETED' and s.compensated_by is null and s.returned <= s.amount and j.account_id = s.credit_account
             and exists (select from ledger_entries e
                         where e.account_id = s.debit_account and e.journal_id = j.id and e.amount = -s.returned)) is not true)"};
}
}  // namespace settled
