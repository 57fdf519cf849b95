-- What a restore has lost, as the nodes' data folders know it (domain/settlements/seen_payment.hpp). Nothing
-- that is stored changes. Times are in microseconds, like installation.era.
create table lost_payments (
  kind        text not null,
  id          uuid not null,
  at          bigint not null,
  era         bigint not null,  -- in which it was made
  era_after   bigint not null,  -- installation.lost_after of that era
  job         uuid not null,    -- zeros: it is no row of a file
  row_number  bigint not null,
  mark        text not null,
  reference   text not null,
  connector   text not null,
  client      text not null,
  idem_key    text not null,
  name        text not null,
  debit       uuid not null,    -- the accounts may be lost, too
  credit      uuid not null,
  payer       text not null,
  payee       text not null,
  amount      bigint not null,
  currency    text not null,
  lost_in     bigint not null,  -- the era that began with the restore. Of a row: when a node told it
  again_after bigint not null,  -- a payment after this time can be the same one
  resumed_at  bigint,           -- the end of that quarantine
  primary key (reference, connector, payee, amount)
);
create index lost_payments_of_a_kind on lost_payments (kind);

-- The time of the restored database's last event, and its era.
alter table installation add column lost_after bigint, add column era_before bigint;

-- The people who have said after a restore that a job is unpaid, and the signer whose place one has taken.
create table bulk_checks (
  id            bigint generated always as identity primary key,
  job           uuid not null,
  era           bigint not null,
  client        text not null,
  at            timestamptz not null default now(),
  awaits_second boolean not null
);
create index checks_of_a_job on bulk_checks (job);
