-- Payments without a final answer of their bank: those in doubt, and those that the bank has accepted and not ended.
create view lists.unknowns as
select s.id as settlement,
       s.obligation_id,
       s.from_bank,
       s.to_bank,
       s.priority,
       case when s.unknown_since is null then 'in_process' else 'doubt' end as kind,
       s.amount,
       s.currency,
       s.connector as owner,
       s.reference,
       s.attempts,
       s.last_outcome as outcome,
       s.unknown_since,
       coalesce(s.unknown_since, s.last_sent_at) as since,
       extract(epoch from now() - coalesce(s.unknown_since, s.last_sent_at))::bigint as age_s,
       b.id as break,
       a.id as action,
       type_id('act', a.id) as approval
from settlement_transactions s
left join breaks b on b.settlement_id = s.id and b.state = 'open' and b.kind = 'unknown_outcome'
left join operator_actions a on a.settlement_id = s.id and a.state = 'pending'
where s.status = 'CONFIRMING';
