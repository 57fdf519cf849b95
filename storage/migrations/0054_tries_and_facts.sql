-- The tries of an obligation (domain/settlements/tries.hpp), and the facts of a payment (domain/settlements/facts.hpp).
-- Before: a payment has one return, and only a slice knows what it repeats. After: each return and each difference that a
-- release has booked for a payment is a fact, and each try that can still matter names its first one.

-- Tries -----------------------------------------------------------------------------------------------------

alter table settlement_transactions
  add column first_try uuid,                    -- null: it is the first one, or a slice of the first payout
  add column repeats   uuid,                    -- an equal payout that was open or paid when this one came
  add column stopped   text not null default '';
create index later_tries on settlement_transactions (first_try) where first_try is not null;
create index equal_payouts on settlement_transactions (hashtextextended(obligation_id || payee_party, 0))
  where payout is not null and obligation_id <> '';
create index returned_slices on settlement_transactions (id) where payout is not null and returned <> 0;

-- Retries, the rows of re-runs, and their tries at other banks or operators. Any other slice has its payout.
create temp table repeated on commit drop as
  select k.id, first.id as earlier
  from settlement_transactions first join settlement_keys k on k.idem_key = 'retry-' || type_id('set', first.id) collate "C"
  where first.status in ('FAILED','ROLLED_BACK')
  union all
  select s.id, k.id
  from bulk_jobs again join bulk_jobs first on first.id = again.rerun_of
  join settlement_transactions s on s.job = again.id and s.parent is null
  join settlement_keys k on k.caller = first.approved_by
    and k.idem_key = 'bulk ' || type_id('blk', first.id) || ' ' || split_part(s.idem_key, ' ', 3) collate "C"
  union all
  select id, parent from settlement_transactions
  where parent is not null and (payout is not null and job is not null or flow::text = 'disbursement');
with recursive chain(id, first) as (
    select id, earlier from repeated where earlier not in (select id from repeated)
  union all
    select r.id, c.first from chain c join repeated r on r.earlier = c.id)
update settlement_transactions s set first_try = chain.first from chain where s.id = chain.id;

update settlement_transactions set stopped = 'recalled'
where id in (select settlement_id from operator_actions where kind = 'recall' and state = 'approved');

-- Payouts to these accounts wait for two people.
create table refused_slices (settlement_id uuid primary key, beneficiary text not null);
insert into refused_slices
  select id, payee_party from settlement_transactions s
  where id in (select id from payout_dead_letters) and decline = 'compliance';

-- Facts -----------------------------------------------------------------------------------------------------

-- What the lines of statements say is not copied here: storage/rows/pg_facts.cpp reads it from them.
create table payment_facts (
  settlement_id uuid    not null,
  n             bigint  generated always as identity,
  kind          text    not null check (kind in ('debited','returned','cancelled','frozen','accepted','barred','credited','set_aside')),
  channel       text    not null check (channel in ('report','advice','statement','people')),
  amount        bigint  not null,
  bank_id       text    not null default '',
  message       text    not null default '',
  code          text    not null default '',
  certain       boolean not null default true,
  journal_id    uuid,
  account_id    uuid,
  at            timestamptz not null,
  primary key (settlement_id, n),
  constraint a_booking_has_its_journal check ((kind in ('credited','set_aside')) = (journal_id is not null))
);
create index facts_of_journal on payment_facts (journal_id) where journal_id is not null;
create index returns_by_time on payment_facts (at) where kind = 'credited';
create trigger append_only before update on payment_facts for each row execute function refuse_change();

-- What the booking of a closed break has credited to suspense, until it is given to its owner.
alter table breaks add column in_suspense bigint not null default 0;

-- Each difference that was booked, with the sign that it has on the first account of its journal.
create temp table adjusted on commit drop as
  select j.id, j.idem_key, j.at, j.account_id,
         case when position(type_id('acc', j.account_id) in debited) > 0 then j.amount else -j.amount end as posting,
         case when position(type_id('acc', j.account_id) in debited) > 0 then credited else debited end as other
  from events e, lateral (select e.payload::json as said) p,
       lateral (select split_part(said ->> 'booking', ', credit ', 1), split_part(said ->> 'booking', ', credit ', 2)) w(debited, credited),
       journal_entries j
  where e.kind not like 'settlement%' and e.kind = 'account.adjusted' and j.caller = 'settled' and j.idem_key = said ->> 'for';

create temp table booked_breaks on commit drop as
  select b.id, b.kind, b.settlement_id, a.id as journal, a.at, a.posting, a.other
  from breaks b join adjusted a
    on a.idem_key = case when b.item <> '' then b.item || ' of ' || type_id('brk', b.id) else b.kind || ' of ' || type_id('set', b.settlement_id) end
  where b.state = 'closed' and a.at between b.closed_at - interval '1 s' and b.closed_at
  union all
  select b.id, b.kind, b.settlement_id, a.id, a.at, a.posting, a.other
  from breaks b join adjusted a on a.idem_key like 'stuck\_in\_transit of %' and a.posting = b.amount
  where b.kind = 'stuck_in_transit' and b.closed_by not in ('', 'settled') and a.at between b.closed_at - interval '1 s' and b.closed_at;
update breaks set in_suspense = k.posting from booked_breaks k where k.id = breaks.id and k.other like '%suspense';

insert into payment_facts (settlement_id, kind, channel, amount, code, journal_id, at)
  select s.id, told.kind, 'report', s.returned, s.return_reason, case told.kind when 'credited' then j.id end, j.at
  from settlement_transactions s join journal_entries j on j.caller = 'settled' and j.idem_key = 'return of ' || type_id('set', s.id),
       (values ('returned'), ('credited')) told(kind)
  where j.kind = 'return' and s.returned <> 0 order by s.id, told.kind desc;

insert into payment_facts (settlement_id, kind, channel, amount, at)
  select s.id, 'debited', 'report', s.amount, min(b.opened_at)
  from breaks b join settlement_transactions s on s.id = b.settlement_id
  where b.kind = 'late_success'
    and (b.state = 'open' or s.status = 'COMPLETED' or b.id in (select id from booked_breaks))
  group by s.id, s.amount;

-- People have given some of these to the payer. That was a return, which the payment did not count.
insert into payment_facts (settlement_id, kind, channel, amount, code, journal_id, account_id, at)
  select s.id, case when to_payer then 'credited' else 'set_aside' end, 'people', k.posting, case when to_payer then '' else k.kind end,
         k.journal, case when not to_payer then a.id end, k.at
  from booked_breaks k join settlement_transactions s on s.id = k.settlement_id
  left join accounts a on type_id('acc', a.id) = substring(k.other from 'acc_\w+'),
  lateral (select coalesce(a.id = s.debit_account and k.posting > 0 and s.status = 'COMPLETED' and s.kind in ('settlement','payout'), false)) p(to_payer)
  where k.kind in ('returned','paid_twice','not_at_bank','late_success','late_refusal')
  union all
  select s.id, 'set_aside', 'people', a.posting, '', a.id, null, a.at
  from adjusted a join breaks b on a.idem_key in ('booking of ' || type_id('set', b.settlement_id), 'compensation of ' || type_id('set', b.settlement_id))
  join settlement_transactions s on s.id = b.settlement_id group by s.id, a.posting, a.id, a.at;
update settlement_transactions s set returned = least(s.amount, f.total)
from (select settlement_id, sum(amount) as total from payment_facts where kind = 'credited' group by 1) f
where s.id = f.settlement_id and s.compensated_by is null and s.returned <> f.total;

-- Statements ------------------------------------------------------------------------------------------------

create index lines_of_reference on bank_statement_lines (hashtext(left(keys, 16))) where ours;

-- The payments of a line that is their sum, or that names none and was matched with a return.
create table bank_statement_parts (
  line           bigint not null,
  n              bigint not null,
  settlement_id  uuid   not null,
  reference      text   not null,
  minor          bigint,                     -- null: the line has another sum than its payments
  return_reason  text   not null default '',
  entry          bigint,                     -- it counts while the line is matched with this entry
  primary key (line, n)
);
create index parts_of_payment on bank_statement_parts (settlement_id);

alter table reconciliation_open_items add column lacks_line boolean not null default false;  -- OpenItem
create index files_by_short_id on bank_files (left(message_id, 16)) where not incoming;

-- Files -----------------------------------------------------------------------------------------------------

alter table bank_file_payments drop constraint bank_file_payments_status_check,
  add constraint bank_file_payments_status_check
    check (status in ('filed','accepted','paid','rejected','disputed','withdrawn','lost','doubted')),
  add column recall_file uuid;  -- of recall_action

-- Our accounts at banks when a backup was restored. `shown`: a statement since then has been compared.
create table restored_accounts (account_id uuid primary key, since timestamptz not null, shown boolean not null default false);

create or replace view payout_slices as
  select s.id, s.payout as payout_id, s.parent as follows, s.credit_account as treasury_account_id, s.connector, s.amount,
         s.currency, s.idem_key as idempotency_key, s.reference, nullif(s.bank_reference, '') as provider_ref, p.file_id,
         case when s.returned = s.amount or s.compensated_by is not null then 'returned'
              when s.returned > 0 then 'partly_returned'
              when s.status = 'COMPLETED' then 'settled'
              when s.failure_code = 'cancelled' then 'cancelled'
              when s.finalized_at is not null then 'failed'
              when s.status in ('PENDING','VALIDATING') then 'pending'
              when s.unknown_since is not null then 'unknown'
              when f.state = 'delivered' or s.bank_reference <> '' then 'sent'
              else 'queued' end as status,
         s.failure_code, s.failure_detail, s.returned, s.return_reason, s.created_at, s.finalized_at
  from settlement_transactions s
  left join bank_file_payments p on p.reference = s.reference collate "C"
  left join bank_files f on f.id = p.file_id
  where s.payout is not null;

-- As is_dead_letter in domain/payouts/payout.cpp.
create or replace view payout_dead_letters as
  select id, payout as payout_id, owner, connector, amount, currency, failure_code, failure_detail, finalized_at
  from (select * from settlement_transactions
        where status in ('FAILED','ROLLED_BACK') and payout is not null and job is null and failure_code <> 'cancelled'
          and (opened_as <> 'FAILED' or parent is not null)
        union all
        select * from settlement_transactions where payout is not null and returned <> 0) s
  where stopped not in ('recalled','dismissed')
    and not exists (select from settlement_transactions next where next.parent = s.id);
