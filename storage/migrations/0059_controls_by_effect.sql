-- In which environment the ledger has run, and which keys have shaped a webhook. Rows from before have neither.

create table environments (
  since timestamptz primary key,
  name  text not null  -- development, staging or production
);
create trigger append_only before update or delete on environments for each row execute function refuse_change();

alter table webhooks
  add column created_with text  not null default '',    -- the id of a key
  add column changed_with jsonb not null default '{}';  -- by the id of a key: its last change, in microseconds
