-- Both ways to write a bank: ISO 9362 makes BAMKMLBA and BAMKMLBAXXX the same. Rows keep the BIC as it was written.
create function spellings(bic text) returns text[] language sql immutable parallel safe as $$
  select case when length(bic) = 11 and right(bic, 3) = 'XXX' then array[bic, left(bic, 8)]
              when length(bic) = 8 then array[bic, bic || 'XXX']
              else array[bic] end
$$;

-- Earlier versions kept the blanks around the id of an obligation. Ids are trimmed now, so this table never grows. It
-- lets the ledger find what was paid under such an id.
create table untrimmed_obligations (
  id      text not null,
  stored  text not null,
  primary key (id, stored)
);
insert into untrimmed_obligations
select distinct id, obligation_id
from (select obligation_id from settlement_transactions union all select obligation_id from netted_obligations) o,
     btrim(obligation_id, U&' \00A0\1680\2000\2001\2002\2003\2004\2005\2006\2007\2008\2009\200A\202F\205F\3000') id
where id <> obligation_id;

-- A payee that is named by another id than a phone number: 'PERSONAL_ID/0505000003' (domain/party.hpp).
alter table settlement_transactions add column payee_party text;
drop index payments;
create index payments on settlement_transactions (id)
  where parent is null and (payer_msisdn is not null or payee_msisdn is not null or payee_party is not null);
alter table bulk_rows add column party text;

-- The bytes of a file are stored with its job, so that its check can go on after a crash. Earlier jobs have none.
create table bulk_files (
  job    uuid   not null,
  n      bigint not null,  -- pieces of 1 MiB, from 0
  bytes  bytea  not null,
  primary key (job, n)
);
alter table bulk_files alter column bytes set storage external;  -- to compress them would take longer than the check
alter table bulk_jobs
  add column file_size      bigint  not null default 0,
  add column uploaded_with  text    not null default '',     -- the key of the client
  add column choices        text    not null default '{}',   -- JSON: how the client wants the file read
  add column layout         text    not null default '{}',   -- JSON: which columns were read, and what was left out
  add column checks         bigint  not null default 0,      -- how often its check has begun
  add column announced      boolean not null default false;  -- no request waits for the end of its check
