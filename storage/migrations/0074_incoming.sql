-- Other houses pay our wallets. Nothing that is stored changes.
alter type settlement_flow add value 'from_another_house';
alter type settlement_flow add value 'not_credited';

-- How far the list of payments of an account at a rail has been booked. A restored backup reads on from its own time.
create table rail_feeds (
  account    text primary key,
  begins_at  bigint not null,  -- in microseconds. What came before is in the nostro's opening balance
  read_until bigint not null
);

-- Approved recalls that such a rail has taken.
create table rail_recalls (
  action   uuid primary key,
  answered boolean not null
);

-- A payer may have no phone number.
drop index payments;
create index payments on settlement_transactions (id)
  where parent is null and (payer_msisdn is not null or payee_msisdn is not null or payee_party is not null
                            or kind = 'collection' and flow <> 'bank_collection');

-- The one payment that has answered a request to pay.
create table rail_answers (
  request text primary key,
  payment text not null
);

-- What the books know of an id at such a rail.
create index collections_at_rail on settlement_transactions (bank_reference)
  where kind = 'collection' and payer_msisdn is null and flow <> 'bank_collection';
create index fundings_of_any_account on journal_entries (letters_of(reference)) where reference <> '';
create index credits_set_aside on breaks (reference) where posting > 0 and settlement_id is null;
