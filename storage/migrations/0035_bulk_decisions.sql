-- What people decide about files of payments. The jobs of earlier versions replace nothing, and have no events.
alter table bulk_jobs
  add column to_be_held    bigint  not null default 0,      -- rows that a rule would hold, as the check has found
  add column seconded      boolean not null default false,  -- two people stand behind it
  add column replaces      uuid,                            -- the draft that this file corrects
  add column replaced_by   uuid,                            -- the file that corrects this draft
  add column stopped_by    text    not null default '',     -- its rows are cancelled in the name of this client
  add column stopped_with  text    not null default '';     -- and of this key
update bulk_jobs set seconded = true where approved_by <> '' and first_person not in ('', approved_by);

-- Events that are not in the hash chain yet. Only the ledger writer appends to the chain. So an event is inserted here
-- together with its change, and deleted when it is found in the chain.
create table bulk_events (
  id         bigint generated always as identity primary key,
  kind       text   not null,
  payload    text   not null,  -- a JSON object
  client     text   not null,  -- empty: the program itself
  key        text   not null,
  after_seq  bigint not null   -- the end of the chain when it was inserted
);
