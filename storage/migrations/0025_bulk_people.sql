-- What people have seen of a file of payments.
alter table bulk_jobs
  add column first_person  text   not null default '',  -- has uploaded it, or approved it first
  add column failures_seen bigint not null default 0;   -- when a person last resumed it
update bulk_jobs set first_person = uploaded_by;
