-- What a node has seen around it, so that the next start notices what is missing. Rows from before know none of it.

alter table installation
  add column believed_at timestamptz,                          -- the time, as of the last hour, without any jump ahead
  add column archive_folder text not null default '',          -- it has got its mark
  add column encrypts_backups boolean not null default false;  -- storage.encrypt_for is set
