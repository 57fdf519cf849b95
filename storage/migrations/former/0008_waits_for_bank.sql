-- Orders whose money is held wait for their bank, and say so.
--
-- Before: 0007. After: `waiting` knows 'bank', and an order in FUNDS_LOCKED may wait on.

alter table settlement_transactions drop constraint settlement_transactions_waiting_check,
  add constraint settlement_transactions_waiting_check check (waiting in ('','window','liquidity','compliance','bank'));

-- domain/settlement.hpp's table.
create or replace view chk.edge(from_state, to_state) as
  values ('PENDING','VALIDATING'), ('PENDING','FAILED'), ('VALIDATING','PENDING'), ('VALIDATING','FUNDS_LOCKED'), ('VALIDATING','FAILED'),
         ('FUNDS_LOCKED','EXECUTING'), ('FUNDS_LOCKED','FUNDS_LOCKED'), ('FUNDS_LOCKED','ROLLED_BACK'), ('EXECUTING','FUNDS_LOCKED'),
         ('EXECUTING','CONFIRMING'), ('EXECUTING','ROLLED_BACK'), ('CONFIRMING','CONFIRMING'),
         ('CONFIRMING','COMPLETED'), ('CONFIRMING','ROLLED_BACK'), ('CONFIRMING','FUNDS_LOCKED'), ('ROLLED_BACK','COMPLETED');

-- What two people decided is compared with the bank for a day.
create index decided_by_people on operator_actions (approved_at) where kind = 'resolve' and state = 'approved';
