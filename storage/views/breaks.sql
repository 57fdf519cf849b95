-- Differences between our books and a bank. The author of the last note looks after a break.
create view lists.breaks as
select id, kind, state, subject_kind as subject, settlement_id as settlement,
       reference, connector, bank, case when subject_kind <> 'bank_file' then amount end as amount,
       case when subject_kind <> 'bank_file' then currency end as currency, detail,
       account_id as our_account, nullif(item, '') as item, nullif(booking, '') as booking, book_to as book_to_account,
       extract(epoch from coalesce(closed_at, now()) - opened_at)::bigint as age_s,
       opened_at, closed_at, closed_by, close_reason, case when subject_kind <> 'bank_file' then in_suspense end as in_suspense,
       last_note.said ->> 'by' as owner,
       last_note.said ->> 'text' as note,
       nullif(line.description, '') as bank_text, nullif(line.counterparty_name, '') as counterparty,
       (select case when r.state = 'proposed' then r.kind || ':' || r.name end from records r
        where r.kind = 'break_closing' and r.name = type_id('brk', b.id) order by r.version desc limit 1) as approval
from breaks b
left join (select id as line_id, description, counterparty_name from bank_statement_lines) line
       on item_kind = 'line' and line_id = item_id
left join lateral (select e.payload::json as said from events e
                   where e.subject = b.subject_id and e.kind = 'break.noted'
                     and e.payload::json ->> 'break' = type_id('brk', b.id)
                   order by e.seq desc limit 1) last_note on true;
