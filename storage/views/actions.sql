-- What one person has requested, and a second person approves.
create view lists.actions as
select id, kind, state, settlement_id as settlement, verdict, reason, bank_reference, shown,
       encode(digest, 'hex') as digest, requested_by, requested_at, approved_by, approved_at,
       (select '[' || string_agg('"' || type_id('set', one) || '"', ',' order by place) || ']'
        from unnest(settlements) with ordinality as list(one, place)) as settlements,
       case when state = 'pending' then type_id('act', id) end as approval
from operator_actions;
