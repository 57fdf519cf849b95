-- What programs that read the database themselves are told.

-- Why the service is in quarantine; empty: it is not. The data folder decides this, and each start copies it here for
-- `settlectl verify`, which may run on another machine.
alter table installation add column quarantine text not null default '';

-- The same checkpoints as in the API: a FAILED order has been validated, and only a COMPLETED one is finalized.
create or replace view settlement_operation_checkpoints as
  select s.id as settlement_id, c.name, c.at
  from settlement_transactions s,
  lateral (values ('Validation', case when s.locked_at is not null or s.status = 'FAILED' then s.created_at end),
                  ('Lock', s.locked_at), ('Transfer', s.sent_at), ('Confirm', s.confirmed_at),
                  ('Finalize', case when s.status = 'COMPLETED' then s.finalized_at end)) as c(name, at)
  where c.at is not null;

-- In the first release a status was a text, and its `settlectl verify` asks for lower(status) and for
-- coalesce(status, 'none'). No row may have that word. The rows that exist cannot have it, so they are not read.
create function lower(settlement_status) returns text language sql stable strict as 'select lower($1::text)';
alter type settlement_status add value 'none';
alter table settlement_transactions add constraint has_a_status check (status <= 'ROLLED_BACK') not valid;
