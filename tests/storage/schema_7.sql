-- The former migrations 1 to 7, joined and without their comments. The first release has written such databases.
-- tests/storage/migrate_test.cpp lets this version take one over.
create table ledger_writers (
  writer     smallint primary key,
  owner      text     not null,
  epoch      bigint   not null check (epoch > 0),
  batch      bigint   not null default 0,
  last_seq   bigint   not null default 0,
  last_hash  bytea    not null default ''::bytea
);
create table shard_leases (
  shard   smallint primary key,
  writer  smallint not null references ledger_writers,
  epoch   bigint   not null
);
create table accounts (
  id          uuid     primary key,
  kind        text     not null check (kind in ('nostro','vostro','wallet','treasury','fee','suspense','clearing')),
  bank        text     not null default '' check (bank ~ '^([A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?)?$'),
  currency    char(3)  not null,
  name        text     not null default '',
  status      text     not null default 'open' check (status in ('open','closed')),
  is_default  boolean  not null default false,
  shard       smallint not null,
  balance     bigint   not null default 0,
  held        bigint   not null default 0 check (held >= 0),
  floor       bigint   not null default 0,
  version     bigint   not null default 0,
  created_at  timestamptz not null default now(),
  constraint available_not_negative check (floor = -9223372036854775808 or (balance >= floor and held <= balance - floor)),
  constraint balance_in_range check (abs(balance) <= 4000000000000000000),
  constraint floor_in_range check (floor = -9223372036854775808 or abs(floor) <= 4000000000000000000),
  constraint bank_accounts_have_a_bank check (kind not in ('nostro','vostro') or bank <> '')
) with (fillfactor = 70);
create unique index one_vostro_per_bank on accounts (bank, currency) where kind = 'vostro';
create unique index one_default_nostro on accounts (currency) where kind = 'nostro' and is_default;
create unique index one_clearing_per_currency on accounts (currency) where kind = 'clearing' and bank = '';
create table settlement_transactions (
  id                uuid     primary key,
  caller            text     not null,
  idem_key          text     not null,
  request_digest    bytea    not null,
  obligation_id     text     not null,
  from_bank         text     not null,
  to_bank           text     not null,
  amount            bigint   not null check (amount > 0),
  currency          char(3)  not null,
  settlement_date   date     not null,
  priority          text     not null check (priority in ('NORMAL','HIGH','URGENT')),
  method            text     not null check (method in ('SWIFT','SEPA','LOCAL_ACH','MOCK')),
  metadata          text     not null default '',
  status            text     not null check (status in
    ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING','COMPLETED','FAILED','ROLLED_BACK')),
  debit_account     uuid     not null,
  credit_account    uuid     not null,
  connector         text     not null default '',
  reference         text     not null,
  order_digest      bytea    not null,
  attempts          integer  not null default 0,
  bank_reference    text     not null default '',
  last_outcome      text     not null default '',
  failure_code      text     not null default '',
  failure_detail    text     not null default '',
  trace_id          text     not null default '',
  created_at        timestamptz not null,
  locked_at         timestamptz,
  sent_at           timestamptz,
  last_sent_at      timestamptz,
  confirmed_at      timestamptz,
  finalized_at      timestamptz,
  unknown_since     timestamptz
) with (fillfactor = 80);
create unique index settlement_idempotency on settlement_transactions (caller, idem_key);
create index open_settlements on settlement_transactions (id)
  where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING');
create table fund_locks (
  settlement_id   uuid    primary key,
  debit_account   uuid    not null,
  credit_account  uuid    not null,
  amount          bigint  not null check (amount > 0),
  currency        char(3) not null,
  state           text    not null check (state in ('held','posted','released','expired')),
  placed_at       timestamptz not null,
  ended_at        timestamptz
) with (fillfactor = 80);
create table settlement_attempts (
  settlement_id  uuid     not null,
  n              integer  not null,
  kind           text     not null check (kind in ('SEND','INQUIRY')),
  outcome        text     not null,
  code           text     not null default '',
  detail         text     not null default '',
  started_at     timestamptz not null,
  ended_at       timestamptz not null,
  proof          text     not null default '',
  epoch          bigint   not null,
  primary key (settlement_id, n)
);
create table ledger_entries (
  account_id     uuid    not null,
  version        bigint  not null,
  journal_id     uuid    not null,
  amount         bigint  not null check (amount <> 0),
  balance_after  bigint  not null,
  at             timestamptz not null,
  primary key (account_id, version)
);
create table journal_entries (
  id              uuid primary key,
  kind            text not null check (kind in ('funding')),
  caller          text not null,
  idem_key        text not null,
  request_digest  bytea not null,
  account_id      uuid not null,
  amount          bigint not null check (amount > 0),
  currency        char(3) not null,
  at              timestamptz not null,
  unique (caller, idem_key)
);
create table events (
  stream   smallint not null,
  seq      bigint   not null,
  at       timestamptz not null,
  kind     text     not null,
  subject  uuid     not null,
  payload  text     not null,
  hash     bytea    not null,
  epoch    bigint   not null,
  primary key (stream, seq)
);
create index events_of_subject on events (subject, seq);
create function event_text(seq bigint, at timestamptz, kind text, subject uuid, payload text) returns text
language sql immutable as $$
  select seq || '|' || (extract(epoch from at) * 1000000)::bigint || '|' || kind || '|' || subject || '|' || payload
$$;
create function refuse_change() returns trigger language plpgsql as $$
begin
  raise exception '% is append-only', tg_table_name using errcode = '55000';
end $$;
create trigger append_only before update or delete on ledger_entries for each row execute function refuse_change();
create trigger append_only before update or delete on events for each row execute function refuse_change();
create view nostro_accounts as
  select id, bank, currency, name, status, is_default, balance, held, floor from accounts where kind = 'nostro';
create view vostro_accounts as
  select id, bank, currency, name, status, balance, held, floor from accounts where kind = 'vostro';
create view settlement_atomic_operations as
  select id, status as state, attempts, created_at, finalized_at from settlement_transactions;
create view settlement_operation_checkpoints as
  select s.id as settlement_id, c.name, c.at
  from settlement_transactions s,
  lateral (values ('Validation', s.locked_at), ('Lock', s.locked_at), ('Transfer', s.sent_at),
                  ('Confirm', s.confirmed_at), ('Finalize', s.finalized_at)) as c(name, at)
  where c.at is not null;
create table bank_connectors_registry (
  name                  text     primary key,
  type                  text     not null,
  idempotent            boolean  not null,
  status_by_reference   boolean  not null,
  notfound_final_after  interval not null,
  updated_at            timestamptz not null default now()
);
create table breaks (
  id             uuid     primary key,
  kind           text     not null,
  settlement_id  uuid,
  reference      text     not null default '',
  connector      text     not null default '',
  bank           text     not null default '',
  currency       char(3),
  amount         bigint,
  detail         text     not null default '',
  state          text     not null default 'open' check (state in ('open','closed')),
  opened_at      timestamptz not null default now(),
  closed_at      timestamptz,
  closed_by      text     not null default '',
  close_reason   text     not null default '',
  constraint closed_with_a_time check ((state = 'closed') = (closed_at is not null))
);
create index open_breaks on breaks (settlement_id) where state = 'open';
create function type_id(prefix text, id uuid) returns text
language plpgsql immutable strict parallel safe as $$
declare
  digits constant text := '0123456789abcdefghjkmnpqrstvwxyz';
  hex constant text := replace(id::text, '-', '');
  v int := ('x000000' || left(hex, 2))::bit(32)::int;
  result text := prefix || '_' || substr(digits, (v >> 5) + 1, 1) || substr(digits, (v & 31) + 1, 1);
begin
  for i in 0..5 loop
    v := ('x000' || substr(hex, 3 + 5 * i, 5))::bit(32)::int;
    result := result || substr(digits, (v >> 15) + 1, 1) || substr(digits, (v >> 10 & 31) + 1, 1)
                     || substr(digits, (v >> 5 & 31) + 1, 1) || substr(digits, (v & 31) + 1, 1);
  end loop;
  return result;
end $$;
create view settlement_told as
  select e.subject as settlement_id, e.stream, e.seq, e.at, e.epoch,
         string_to_array(replace(substring(e.payload from '"steps":\[([^]]*)\]'), '"', ''), ',') as steps,
         substring(e.payload from '"sent":"([a-z_]+)"') as sent,
         substring(e.payload from '"asked":"([a-z_]+)"') as asked,
         substring(e.payload from '"took_us":([0-9]{1,15})')::bigint as took_us,
         substring(e.payload from '"proof":"((?:[^"\\]|\\.)*)"') as proof
  from events e where e.kind like 'settlement.%';
create schema chk;
create view chk.settlement as
  select type_id('set', id) as id, caller as tenant, idem_key, status as state,
         status in ('COMPLETED','FAILED','ROLLED_BACK') as terminal, amount, currency::text as ccy,
         to_bank as creditor, connector as bank, type_id('acc', credit_account) as nostro
  from settlement_transactions;
create view chk.transition as
  with walked as (
    select t.settlement_id, s.to_state, t.at, t.epoch,
           row_number() over walk as place, lag(s.to_state) over walk as from_state,
           first_value(s.to_state) over walk = 'PENDING' as begins_right
    from settlement_told t, unnest(t.steps) with ordinality s(to_state, n)
    window walk as (partition by t.settlement_id order by t.stream, t.seq, s.n)
  )
  select type_id('set', settlement_id) as settlement, (place - begins_right::int)::int as seq, from_state,
         to_state, at, epoch
  from walked where place > 1 or not begins_right;
create view chk.edge(from_state, to_state) as
  values ('PENDING','VALIDATING'), ('VALIDATING','FUNDS_LOCKED'), ('VALIDATING','FAILED'),
         ('FUNDS_LOCKED','EXECUTING'), ('FUNDS_LOCKED','ROLLED_BACK'), ('EXECUTING','FUNDS_LOCKED'),
         ('EXECUTING','CONFIRMING'), ('EXECUTING','ROLLED_BACK'), ('CONFIRMING','CONFIRMING'),
         ('CONFIRMING','COMPLETED'), ('CONFIRMING','ROLLED_BACK'), ('CONFIRMING','FUNDS_LOCKED');
create view chk.instruction as
  select reference as e2e, type_id('set', id) as settlement
  from settlement_transactions where sent_at is not null;
create view chk.attempt as
  with told as (
    select *, 'EXECUTING' = any(steps) as intends,
           lag('EXECUTING' = any(steps)) over life as intended, count(sent) over life as sent_so_far,
           lag(sent) over life as sent_before, lead(sent) over life as sent_next, lead(at) over life as at_next,
           count(asked) over life as asked_so_far,
           count(sent) over (life rows between unbounded preceding and 1 following) as sent_until_next
    from settlement_told where steps is not null or sent is not null or asked is not null
    window life as (partition by settlement_id order by stream, seq)
  ), acts as (
    select settlement_id, stream, seq, 1 as part, 'INQUIRY' as kind, asked as outcome,
           at - took_us * interval '1 microsecond' as t0, at as t1, epoch, null as proof, asked_so_far as nth
    from told where asked is not null
    union all
    select settlement_id, stream, seq, 2, 'SEND',
           case when at_next is not null then coalesce(sent_next, 'unknown') end, at, at_next, epoch,
           coalesce(proof, case when sent_before = 'not_sent' then 'nothing left: the send before is not_sent' end),
           case when sent_next is not null then sent_until_next end
    from told where intends
    union all
    select settlement_id, stream, seq, 0, 'SEND', sent, at - took_us * interval '1 microsecond', at, epoch, null,
           sent_so_far
    from told where sent is not null and intended is not true
  ), recorded as (
    select settlement_id, kind, started_at, ended_at,
           row_number() over (partition by settlement_id, kind order by n) as nth
    from settlement_attempts
  )
  select s.reference as e2e,
         (row_number() over (partition by a.settlement_id order by a.stream, a.seq, a.part))::int as n,
         a.kind, a.outcome, coalesce(r.started_at, a.t0) as t0, coalesce(r.ended_at, a.t1) as t1, a.epoch, a.proof
  from acts a
  join settlement_transactions s on s.id = a.settlement_id
  left join recorded r on r.settlement_id = a.settlement_id and r.kind = a.kind and r.nth = a.nth;
create view chk.capability as
  select name as bank, idempotent, notfound_final_after from bank_connectors_registry;
create view chk.posting as
  select case when s.id is null then type_id('jrn', e.journal_id) else type_id('set', e.journal_id) end as entry,
         case when s.id is not null then type_id('set', s.id) end as settlement, 'posted' as phase,
         type_id('acc', e.account_id) as account, a.currency::text as ccy, e.amount, e.version as seq
  from ledger_entries e
  left join accounts a on a.id = e.account_id
  left join settlement_transactions s on s.id = e.journal_id
  union all
  select type_id('set', l.settlement_id) || '/hold', type_id('set', l.settlement_id),
         case l.state when 'held' then 'pending' else 'void' end, type_id('acc', side.account), l.currency::text,
         side.amount, null
  from fund_locks l, lateral (values (l.debit_account, l.amount), (l.credit_account, -l.amount)) side(account, amount)
  where l.state <> 'posted';
create view chk.balance as
  select type_id('acc', id) as account, currency::text as ccy, case when debit then balance else -balance end as balance,
         held as hold,
         case when debit or floor = -9223372036854775808 then floor
              else greatest(floor::numeric - 2 * balance::numeric, -9223372036854775808)::bigint end as floor
  from (select *, kind in ('nostro','treasury','clearing') as debit from accounts) a;
create view chk.hold as
  select type_id('set', l.settlement_id) as settlement, type_id('acc', side.account) as account,
         l.currency::text as ccy, l.amount
  from fund_locks l, lateral (values (l.debit_account), (l.credit_account)) side(account)
  where l.state = 'held';
create view chk.node as
  select w.owner, bool_or(l.pid is not null) as alive
  from ledger_writers w
  left join pg_locks l on l.locktype = 'advisory' and l.classid = 24183 and l.objid = w.writer::int::oid and l.granted
    and l.database = (select oid from pg_database where datname = current_database())
  group by w.owner;
create view chk.lease as
  select s.shard::int as shard, w.owner, s.epoch, case when n.alive then timestamptz 'infinity' end as until
  from shard_leases s
  join ledger_writers w on w.writer = s.writer
  join chk.node n on n.owner = w.owner;
create view chk.event as
  select e.stream::text as stream, e.seq,
         case when e.kind like 'settlement.%' then type_id('set', e.subject) end as settlement, t.sseq,
         event_text(e.seq, e.at, e.kind, e.subject, e.payload) as payload,
         coalesce(lag(e.hash) over (partition by e.stream order by e.seq), ''::bytea) as prev, e.hash
  from events e
  left join (select stream, seq,
                    (sum(coalesce(cardinality(steps), 0)) over life
                     - (first_value(steps[1]) over life is not distinct from 'PENDING')::int)::int as sseq
             from settlement_told
             window life as (partition by settlement_id order by stream, seq)) t using (stream, seq);
create view chk.brk as
  select type_id('brk', id) as id, kind, type_id('set', settlement_id) as settlement, reference as e2e,
         coalesce(nullif(connector, ''), bank) as bank, currency::text as ccy, amount, state = 'open' as open
  from breaks;
alter table accounts
  add column low_threshold  bigint,
  add column high_threshold bigint,
  add constraint thresholds_in_order check (low_threshold is null or high_threshold is null or low_threshold <= high_threshold);
alter table settlement_transactions
  add column opened_as      text not null default 'EXECUTING',
  add column opened_note    text not null default '',
  add column waiting        text not null default '' check (waiting in ('','window','liquidity','compliance')),
  add column waiting_detail text not null default '',
  add column queue_if_short boolean not null default false,
  add column value_date     date,
  add column release_at     timestamptz,
  add column next_cut_off   timestamptz,
  add column compensated_by uuid;
update settlement_transactions set opened_as = 'FAILED' where status = 'FAILED';
create index unknown_settlements on settlement_transactions (unknown_since) where unknown_since is not null;
create index ended_unpaid on settlement_transactions (finalized_at) where status = 'ROLLED_BACK' and attempts > 0;
create index compliance_orders on settlement_transactions (id) where waiting = 'compliance';
create table operator_actions (
  id              uuid primary key,
  kind            text not null check (kind in ('resolve','compensate','decide')),
  state           text not null check (state in ('pending','approved','superseded')),
  settlement_id   uuid not null,
  verdict         text not null,
  reason          text not null check (reason <> ''),
  bank_reference  text not null default '',
  shown           text not null,
  digest          bytea not null,
  requested_by    text not null,
  requested_at    timestamptz not null,
  approved_by     text not null default '',
  approved_at     timestamptz,
  constraint two_people check (state <> 'approved' or (approved_by <> '' and approved_by <> requested_by))
);
create unique index one_pending_action on operator_actions (settlement_id) where state = 'pending';
create table compensation_transactions (
  id              uuid primary key,
  settlement_id   uuid not null unique,
  action_id       uuid not null,
  debit_account   uuid not null,
  credit_account  uuid not null,
  amount          bigint not null check (amount > 0),
  currency        char(3) not null,
  reason          text not null,
  at              timestamptz not null
);
create unique index one_open_break on breaks (kind, settlement_id) where state = 'open';
create table nettings (
  id              uuid primary key,
  caller          text not null,
  idem_key        text not null,
  request_digest  bytea not null,
  obligations     text not null,
  positions       text not null,
  at              timestamptz not null,
  unique (caller, idem_key)
);
create table bank_profiles (
  bic     text primary key,
  name    text not null default '',
  status  text not null check (status in ('active','suspended'))
);
create table settlement_windows (
  name            text primary key,
  currency        char(3),
  method          text check (method in ('SWIFT','SEPA','LOCAL_ACH','MOCK')),
  zone            text not null,
  weekdays        integer[] not null,
  calendar        text not null default '',
  effective_from  date,
  effective_to    date,
  opens           integer[] not null,
  closes          integer[] not null,
  cut_offs        integer[] not null,
  check (cardinality(opens) = cardinality(closes) and cardinality(opens) = cardinality(cut_offs))
);
create table holiday_rules (
  calendar     text not null,
  position     integer not null,
  name         text not null,
  kind         text not null,
  month        integer not null default 0,
  day          integer not null default 0,
  days         integer not null default 0,
  nth          integer not null default 0,
  weekday      integer not null default 0,
  date         date,
  observance   text not null,
  first_year   integer not null default 0,
  last_year    integer not null default 0,
  provisional  boolean not null default false,
  primary key (calendar, position)
);
create table jobs (
  name          text primary key,
  last_started  timestamptz,
  last_ended    timestamptz,
  last_result   text not null default '',
  last_ok       boolean not null default true,
  runs          bigint not null default 0
);
create table fund_locks_archive (like fund_locks) partition by range (placed_at);
create table fund_locks_archive_rest partition of fund_locks_archive default;
create view all_fund_locks as select * from fund_locks union all select * from fund_locks_archive;
create index archived_fund_locks on fund_locks_archive (settlement_id);
create table installation (
  id          uuid not null default gen_random_uuid(),
  created_at  timestamptz not null default now()
);
insert into installation default values;
create or replace view chk.edge(from_state, to_state) as
  values ('PENDING','VALIDATING'), ('PENDING','FAILED'), ('VALIDATING','PENDING'), ('VALIDATING','FUNDS_LOCKED'), ('VALIDATING','FAILED'),
         ('FUNDS_LOCKED','EXECUTING'), ('FUNDS_LOCKED','ROLLED_BACK'), ('EXECUTING','FUNDS_LOCKED'),
         ('EXECUTING','CONFIRMING'), ('EXECUTING','ROLLED_BACK'), ('CONFIRMING','CONFIRMING'),
         ('CONFIRMING','COMPLETED'), ('CONFIRMING','ROLLED_BACK'), ('CONFIRMING','FUNDS_LOCKED');
create or replace view chk.posting as
  select case when s.id is null then type_id('jrn', e.journal_id) else type_id('set', e.journal_id) end as entry,
         case when s.id is not null then type_id('set', s.id) end as settlement, 'posted' as phase,
         type_id('acc', e.account_id) as account, a.currency::text as ccy, e.amount, e.version as seq
  from ledger_entries e
  left join accounts a on a.id = e.account_id
  left join settlement_transactions s on s.id = e.journal_id
  union all
  select type_id('set', l.settlement_id) || '/hold', type_id('set', l.settlement_id),
         case l.state when 'held' then 'pending' else 'void' end, type_id('acc', side.account), l.currency::text,
         side.amount, null
  from all_fund_locks l, lateral (values (l.debit_account, l.amount), (l.credit_account, -l.amount)) side(account, amount)
  where l.state <> 'posted';
create view settled_on_us as
  select s.id from settlement_transactions s join accounts a on a.id = s.credit_account where a.kind = 'vostro';
create or replace view chk.settlement as
  select type_id('set', s.id) as id, s.caller as tenant, s.idem_key, s.status as state,
         s.status in ('COMPLETED','FAILED','ROLLED_BACK') as terminal, s.amount, s.currency::text as ccy,
         s.to_bank as creditor, s.connector as bank,
         case when u.id is null then type_id('acc', s.credit_account) end as nostro
  from settlement_transactions s left join settled_on_us u on u.id = s.id;
create or replace view chk.instruction as
  select s.reference as e2e, type_id('set', s.id) as settlement
  from settlement_transactions s left join settled_on_us u on u.id = s.id
  where s.sent_at is not null and u.id is null;
create or replace view chk.attempt as
  with told as (
    select *, 'EXECUTING' = any(steps) as intends,
           lag('EXECUTING' = any(steps)) over life as intended, count(sent) over life as sent_so_far,
           lag(sent) over life as sent_before, lead(sent) over life as sent_next, lead(at) over life as at_next,
           count(asked) over life as asked_so_far,
           count(sent) over (life rows between unbounded preceding and 1 following) as sent_until_next
    from settlement_told where steps is not null or sent is not null or asked is not null
    window life as (partition by settlement_id order by stream, seq)
  ), acts as (
    select settlement_id, stream, seq, 1 as part, 'INQUIRY' as kind, asked as outcome,
           at - took_us * interval '1 microsecond' as t0, at as t1, epoch, null as proof, asked_so_far as nth
    from told where asked is not null
    union all
    select settlement_id, stream, seq, 2, 'SEND',
           case when at_next is not null then coalesce(sent_next, 'unknown') end, at, at_next, epoch,
           coalesce(proof, case when sent_before = 'not_sent' then 'nothing left: the send before is not_sent' end),
           case when sent_next is not null then sent_until_next end
    from told where intends
    union all
    select settlement_id, stream, seq, 0, 'SEND', sent, at - took_us * interval '1 microsecond', at, epoch, null,
           sent_so_far
    from told where sent is not null and intended is not true
  ), recorded as (
    select settlement_id, kind, started_at, ended_at,
           row_number() over (partition by settlement_id, kind order by n) as nth
    from settlement_attempts
  )
  select s.reference as e2e,
         (row_number() over (partition by a.settlement_id order by a.stream, a.seq, a.part))::int as n,
         a.kind, a.outcome, coalesce(r.started_at, a.t0) as t0, coalesce(r.ended_at, a.t1) as t1, a.epoch, a.proof
  from acts a
  join settlement_transactions s on s.id = a.settlement_id
  left join recorded r on r.settlement_id = a.settlement_id and r.kind = a.kind and r.nth = a.nth
  where a.settlement_id not in (select id from settled_on_us);
create function must_change(changed bigint, wanted bigint, what text) returns void language plpgsql as $$
begin
  if changed <> wanted then
    raise exception '%: % rows of %', what, changed, wanted using errcode = 'ST001';
  end if;
end $$;
alter table accounts drop constraint accounts_bank_check;
create function bank_is_a_bic() returns trigger language plpgsql as $$
begin
  if new.bank <> '' and new.bank !~ '^[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?$' then
    raise exception 'accounts.bank: % is no BIC', new.bank using errcode = '23514';
  end if;
  return new;
end $$;
create trigger bank_is_a_bic before insert or update of bank on accounts
  for each row execute function bank_is_a_bic();
create table netted_obligations (
  obligation_id  text not null,
  from_bank      text not null,
  to_bank        text not null,
  netting_id     uuid not null,
  primary key (obligation_id, from_bank, to_bank)
);
insert into netted_obligations
  select o ->> 'id', o ->> 'from', o ->> 'to', n.id
  from nettings n, json_array_elements(n.obligations::json) o
  where not exists (select from settlement_transactions s
                    where type_id('set', s.id) = o ->> 'id' and s.connector = 'netting')
  order by n.id
  on conflict do nothing;
insert into netted_obligations
  select s.obligation_id, s.from_bank, s.to_bank, n.id
  from nettings n, json_array_elements(n.obligations::json) o
  join settlement_transactions s on type_id('set', s.id) = o ->> 'id'
  where s.connector = 'netting'
  order by n.id
  on conflict do nothing;
create index breaks_of_settlement on breaks (settlement_id);
create or replace view chk.edge(from_state, to_state) as
  values ('PENDING','VALIDATING'), ('PENDING','FAILED'), ('VALIDATING','PENDING'), ('VALIDATING','FUNDS_LOCKED'), ('VALIDATING','FAILED'),
         ('FUNDS_LOCKED','EXECUTING'), ('FUNDS_LOCKED','ROLLED_BACK'), ('EXECUTING','FUNDS_LOCKED'),
         ('EXECUTING','CONFIRMING'), ('EXECUTING','ROLLED_BACK'), ('CONFIRMING','CONFIRMING'),
         ('CONFIRMING','COMPLETED'), ('CONFIRMING','ROLLED_BACK'), ('CONFIRMING','FUNDS_LOCKED'), ('ROLLED_BACK','COMPLETED');
create or replace view settlement_told as
  select e.subject as settlement_id, e.stream, e.seq, e.at, e.epoch,
         string_to_array(replace(substring(e.payload from '"steps":\[([^]]*)\]'), '"', ''), ',') as steps,
         substring(e.payload from '"sent":"([a-z_]+)"') as sent,
         substring(e.payload from '"asked":"([a-z_]+)"') as asked,
         substring(e.payload from '"took_us":([0-9]{1,15})')::bigint as took_us,
         substring(e.payload from '"proof":"((?:[^"\\]|\\.)*)"') as proof
  from events e where e.kind like 'settlement.%' or e.kind = 'settlement->waiting';
create or replace view chk.event as
  select e.stream::text as stream, e.seq,
         case when e.kind like 'settlement.%' or e.kind = 'settlement->waiting' then type_id('set', e.subject) end as settlement,
         t.sseq,
         event_text(e.seq, e.at, e.kind, e.subject, e.payload) as payload,
         coalesce(lag(e.hash) over (partition by e.stream order by e.seq), ''::bytea) as prev, e.hash
  from events e
  left join (select stream, seq,
                    (sum(coalesce(cardinality(steps), 0)) over life
                     - (first_value(steps[1]) over life is not distinct from 'PENDING')::int)::int as sseq
             from settlement_told
             window life as (partition by settlement_id order by stream, seq)) t using (stream, seq);
insert into holiday_rules(calendar, position, name, kind, date, observance, provisional)
select d.calendar,
       (select max(position) from holiday_rules h where h.calendar = d.calendar)
         + row_number() over (partition by d.calendar order by d.date),
       d.name, 'single', d.date, 'as_it_falls', true
from (values ('UEMOA', 'Lendemain de la Nuit du destin', date '2027-03-06'),
             ('UEMOA', 'Aïd el-Fitr (Korité, Ramadan)', date '2027-03-10'),
             ('UEMOA', 'Aïd el-Adha (Tabaski)', date '2027-05-17'),
             ('UEMOA', 'Mawlid (Maouloud)', date '2027-08-15'),
             ('Ghana', 'Eid-ul-Fitr', date '2027-03-10'),
             ('Ghana', 'Shaqq Day', date '2027-03-11'),
             ('Ghana', 'Eid-ul-Adha', date '2027-05-17')) d(calendar, name, date)
where exists (select from holiday_rules h where h.calendar = d.calendar and h.name = d.name and h.kind = 'single'
                and h.date between '2026-01-01' and '2026-12-31')
  and not exists (select from holiday_rules h where h.calendar = d.calendar and h.kind = 'single'
                    and h.date between '2027-01-01' and '2027-12-31');
create table calendars (name text primary key);
insert into calendars(name)
select calendar from holiday_rules
union select calendar from settlement_windows where calendar <> '';
alter table holiday_rules add foreign key (calendar) references calendars(name);
create table schema_migrations (number int primary key, name text not null, at timestamptz not null default now());
insert into schema_migrations(number, name)
  values (1, '0001_ledger'), (2, '0002_chk'), (3, '0003_engine'), (4, '0004_netting'), (5, '0005_must_change'),
         (6, '0006_decisions'), (7, '0007_calendars');
