-- Narrower rows, and less work for each change of one (docs/decisions/0039). This writes settlement_transactions anew.

-- A value of these types is stored and compared as a number, and is read and written as its word.
create type settlement_status as enum
  ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING','COMPLETED','FAILED','ROLLED_BACK');
create type settlement_priority as enum ('NORMAL','HIGH','URGENT');
create type settlement_method as enum ('SWIFT','SEPA','LOCAL_ACH','MOCK');
create type settlement_waiting as enum ('','window','liquidity','compliance','bank');
create type settlement_kind as enum ('settlement','transfer','refund','collection','payout','reversal','repayment');

drop view settlement_atomic_operations, chk.settlement;
drop index settlement_idempotency, open_settlements, unpaid_settlements, ended_unpaid, compliance_orders;
alter table settlement_transactions
  drop constraint settlement_transactions_status_check,
  drop constraint settlement_transactions_priority_check,
  drop constraint settlement_transactions_method_check,
  drop constraint settlement_transactions_waiting_check,
  drop constraint settlement_transactions_kind_check,
  alter opened_as drop default, alter waiting drop default, alter kind drop default;
alter table settlement_transactions
  alter status type settlement_status using status::settlement_status,
  alter priority type settlement_priority using priority::settlement_priority,
  alter method type settlement_method using method::settlement_method,
  alter opened_as type settlement_status using opened_as::settlement_status, alter opened_as set default 'EXECUTING',
  alter waiting type settlement_waiting using waiting::settlement_waiting, alter waiting set default '',
  alter kind type settlement_kind using kind::settlement_kind, alter kind set default 'settlement',
  alter idem_key type text collate "C";  -- compared as bytes, whatever language the database has

-- The key comes first, because it decides nearly each comparison.
create unique index settlement_idempotency on settlement_transactions (idem_key, caller);
create index open_settlements on settlement_transactions (id)
  where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING');
create index unpaid_settlements on settlement_transactions (id) where status in ('FAILED','ROLLED_BACK');
create index ended_unpaid on settlement_transactions (finalized_at) where status = 'ROLLED_BACK' and attempts > 0;
create index compliance_orders on settlement_transactions (id) where waiting = 'compliance';
-- The server forgets what it knew about a column when its type changes.
do $$ begin
  if exists (select from settlement_transactions) then analyze settlement_transactions; end if;
end $$;

create view settlement_atomic_operations as
  select id, status::text as state, attempts, created_at, finalized_at from settlement_transactions;
create view chk.settlement as
  select type_id('set', s.id) as id, s.caller as tenant, s.idem_key collate "default" as idem_key, s.status::text as state,
         s.status in ('COMPLETED','FAILED','ROLLED_BACK') as terminal, s.amount, s.currency::text as ccy,
         s.to_bank as creditor, s.connector as bank,
         case when u.id is null then type_id('acc', case s.kind when 'collection' then s.debit_account
                                                                 else s.credit_account end) end as nostro
  from settlement_transactions s left join settled_on_us u on u.id = s.id;

-- For a trigger whose condition says what must not be. The error is that of a CHECK.
create function refuse_row() returns trigger language plpgsql as $$
begin
  raise exception 'row % of % violates "%"', new.id, tg_table_name, tg_name using errcode = '23514';
end $$;

-- One commit can take several steps. So a state may become each state to which the transitions of
-- domain/settlement.hpp lead; a test tries all pairs.
create trigger follows_the_transitions after update of status on settlement_transactions for each row
  when (new.status <> old.status and case
    when old.status in ('PENDING','VALIDATING') then false
    when old.status in ('COMPLETED','FAILED') then true
    when old.status = 'ROLLED_BACK' then new.status <> 'COMPLETED'
    else new.status in ('PENDING','VALIDATING','FAILED') end)
  execute function refuse_row();

-- A CHECK runs with each change of a balance. These rules are not about balances, so they become a trigger on their
-- own columns.
alter table accounts
  drop constraint accounts_kind_check, drop constraint accounts_status_check, drop constraint floor_in_range,
  drop constraint bank_accounts_have_a_bank, drop constraint thresholds_in_order;
create trigger account_is_valid
  after insert or update of kind, status, bank, floor, low_threshold, high_threshold on accounts for each row
  when (new.kind not in ('nostro','vostro','wallet','treasury','fee','suspense','clearing','transit')
        or new.status not in ('open','closed')
        or (new.kind in ('nostro','vostro') and new.bank = '')
        or (new.floor <> -9223372036854775808 and new.floor not between -4000000000000000000 and 4000000000000000000)
        or new.low_threshold > new.high_threshold)
  execute function refuse_row();

-- The 64 shards were written and never read. A ledger has one writer, and so one lease.
create or replace view chk.lease as
  select w.writer::int as shard, w.owner, w.epoch, case when n.alive then timestamptz 'infinity' end as until
  from ledger_writers w join chk.node n on n.owner = w.owner;
create or replace view chk.balance as
  select type_id('acc', id) as account, currency::text as ccy, case when debit then balance else -balance end as balance,
         held as hold,
         case when debit or floor = -9223372036854775808 then floor
              else greatest(floor::numeric - 2 * balance::numeric, -9223372036854775808)::bigint end as floor
  from (select id, currency, balance, held, floor, kind in ('nostro','treasury','clearing') as debit from accounts) a;
drop table shard_leases;
alter table accounts drop column shard;
