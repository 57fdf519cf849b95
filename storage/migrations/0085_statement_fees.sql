-- Fees that banks and operators state for our payments. They are booked as one sum for each statement.

create table statement_fees (
  id           bigint generated always as identity primary key,
  account_id   uuid not null,
  statement_id bigint not null,
  agreed       boolean not null,            -- each is within its connector's price
  fees         bigint not null default 0,   -- how many there are
  unbooked     bigint not null default 0,   -- the sum of `fee` over its matches
  unnamed      bigint not null default 0,   -- the part that names no payment
  bookings     bigint not null default 0
);
create index fees_of_statement on statement_fees (statement_id);
create index unbooked_fees on statement_fees (account_id) where unbooked <> 0;
comment on table statement_fees is 'The fees of one statement that are booked together: the agreed ones, or the others.';

-- `fee` is what a match's entries have more than its lines. It is negative in the match of a booking of fees.
alter table reconciliation_matches
  add column fee bigint,
  add column fee_group bigint,
  add column fee_of uuid;
create index matches_with_fees on reconciliation_matches (account_id, last_day) where fee is not null;
create index rare_matches on reconciliation_matches (account_id, last_day) where reason in ('netting', 'given_back');
create index fees_of_payment on reconciliation_matches (fee_of) where fee_of is not null;
