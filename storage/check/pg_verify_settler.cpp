#include "storage/check/pg_verify.hpp"

namespace settled {
namespace {
constexpr SqlCheck settler_audits[] = {{"merchant settlement", R"(
      select type_id('out', payout), 'entries after ' || begins || ', of ' || total || ', and a payout of ' || m.amount,
             'after ' || after_version || ', of ' || e.net || ', and ' || coalesce(s.payout_amount, 0)
      from (select *, coalesce(lag(last_version) over (partition by account order by number), 0) as begins,
                   gross - refunds - fee - tax + other as total from merchant_settlements) m
      left join (select id, payout_amount, debit_account from settlement_transactions) s on s.id = m.payout
      cross join lateral (select count(*) as n, coalesce(-sum(amount), 0) as net from ledger_entries
                          where account_id = account and version > after_version and version <= last_version) e
      where after_version <> begins or e.n = last_version - after_version and e.net <> total
         or (payout <= (table last_archived)) is not true and (s.payout_amount, s.debit_account) is distinct from (m.amount, account))"},
                                       {"netting run", R"(
      select 'jrn:' || r.id, 'the progress that its last event names', 'another'
      from netting_runs r join (select distinct on (subject) subject, payload from events where kind = 'netting.changed' order by subject, seq desc) e
        on e.subject = r.id
      where encode(sha256(convert_to(progress, 'UTF8')), 'hex') <> payload::json ->> 'progress'
      union all
      select 'jrn:' || id, kept || ' obligations that nothing else can settle', coalesce(taken, 0)::text
      from (select id, length(replace(progress::json ->> 'fates', 'r', '')) as kept from netting_runs
            where progress::json ->> 'by_window' = 'false') r
      left join (select netting_id as id, count(*) as taken from netted_obligations group by 1) o using (id)
      where kept <> coalesce(taken, 0))"}};
}  // namespace

std::span<const SqlCheck> sql_settler_audits() { return settler_audits; }

}  // namespace settled
