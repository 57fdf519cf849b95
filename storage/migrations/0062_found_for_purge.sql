-- A missing file counts as purged only if a purge has found it before, and was then cut off.

alter table archive_files add column found_for_purge boolean not null default false;
