-- What a client has done alone on its last day of work (ledger/daily_sums.hpp).
create table daily_sums (
  client    text    not null,
  purpose   text    not null,
  currency  char(3) not null,
  day       date    not null,
  total     bigint  not null,
  primary key (client, purpose, currency)
);

-- Two people end a break about money with a booking. It is a journal of two entries, as a funding is.
alter table journal_entries
  drop constraint journal_entries_kind_check,
  add constraint journal_entries_kind_check check (kind in ('funding','adjustment'));

-- Collections that we gave up while their customers could still pay. They are watched until the operator's verdict.
create index abandoned_collections on settlement_transactions (finalized_at)
  where status = 'ROLLED_BACK' and kind = 'collection' and last_outcome = 'accepted';

-- The account of the outside world has no lowest balance. A change of an account could take that away.
update accounts set floor = -9223372036854775808 where kind = 'clearing' and bank = '' and floor <> -9223372036854775808;

-- References of fundings are compared without case and outer blanks (same_reference in domain/funding.hpp). This finds
-- those that can be the same. It is not unique: older rows may differ in nothing else.
create function letters_of(reference text) returns text language sql immutable as $$
  select regexp_replace(lower(reference collate "C"), '[^a-z0-9]', '', 'g')
$$;
create index fundings_of_reference on journal_entries (account_id, letters_of(reference)) where reference <> '';
