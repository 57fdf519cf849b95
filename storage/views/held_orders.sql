-- Orders in review. Only one that a rule against fraud has stopped expires. An order that waits only for its
-- participant's own approver is left out, because it is not the institution's work.
create view lists.held_orders as
select s.id as settlement, s.kind, s.obligation_id, s.from_bank, s.to_bank, '+' || s.payer_msisdn as payer_msisdn,
       '+' || s.payee_msisdn as payee_msisdn, case when s.payout is not null then s.payee_name end as beneficiary, s.priority, s.amount, s.currency, s.connector, s.waiting_detail as why,
       s.created_at,
       case when s.flow not in ('between_banks', 'bank_collection', 'bank_payout', 'bank_reversal')
            then s.next_cut_off end as expires_at,
       s.metadata, a.id as action, type_id('act', a.id) as approval, nullif(s.reasons, '')::json as reasons
from settlement_transactions s
left join operator_actions a on a.settlement_id = s.id and a.state = 'pending'
where s.waiting = 'compliance' and nullif(s.reasons, '')::json -> 0 ->> 'kind' is distinct from 'participant_limit';
