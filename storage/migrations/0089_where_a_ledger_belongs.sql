-- Before: any environment could start on any ledger.
-- After: a new ledger records where it was made, and a restored copy can be marked as a rehearsal. An existing
-- ledger has neither mark, and is judged by the table environments.
alter table installation
  add column made_in text,
  add column is_rehearsal boolean not null default false;
comment on column installation.made_in is 'The environment of the first start. Null if a release before 0.6.0 has made the ledger.';
comment on column installation.is_rehearsal is 'The ledger is a restored copy for practice, and nothing is sent for it.';
