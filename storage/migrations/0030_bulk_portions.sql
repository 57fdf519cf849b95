-- Rows of a file that may have reached the ledger, although they have no settlement yet. A re-run leaves them out.
-- A portion is inserted before it is sent, and deleted when the ledger has answered.
create table bulk_portions (
  id             bigint generated always as identity primary key,
  job            uuid   not null,
  first_row      bigint not null,
  last_row       bigint,  -- null: to the end of the file
  process_start  bigint   -- of its sender, in microseconds since 1970; null: no restart ends the doubt
);
-- Earlier versions did not record whether a job has been through a restored backup.
insert into bulk_portions(job, first_row) select id, 0 from bulk_jobs where approved_by <> '' and state <> 'DONE';
