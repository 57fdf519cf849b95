-- What the nodes of a cluster share (docs/cluster.md). Nodes of the version before read and write these tables while
-- a newer one migrates. So a later migration may only add columns with defaults to them, in a file of its own.

-- One row. It says which node may take the ledger over; the epoch in ledger_writers still fences each commit.
create table cluster_lease (
  only_row       boolean primary key default true check (only_row),
  term           bigint  not null default 0,     -- grows with each owner
  owner          text    not null default '',    -- as in ledger_writers; empty: the lease is free
  address        text    not null default '',    -- of the owner's node
  renewals       bigint  not null default 0,     -- a standby times their changes on its own clock
  successor      text    not null default '',    -- the address of the node that shall be next
  revision       int     not null default 0,     -- cluster.settings_revision
  settings       jsonb   not null default '{}',  -- a digest of each setting for money
  open_breakers  jsonb   not null default '[]'   -- names of connectors
);
insert into cluster_lease default values;

create table cluster_nodes (
  address  text        primary key,
  name     text        not null,
  version  text        not null,
  schema   int         not null,
  may_own  boolean     not null,
  trouble  text        not null,
  phrase   text        not null,   -- the same for other languages
  lag      bigint      not null,   -- events that its replica lacks
  seen_at  timestamptz not null
);

-- Both are SHA-256: of the cookie, and of the key that it stands for. Times are microseconds since 1970.
create table browser_sessions (
  session    text   primary key,
  key        text   not null,
  opened_at  bigint not null,
  used_at    bigint not null
);

-- From now on the database decides about the quarantine, and no longer a data folder.
alter table installation
  add column quarantine_number bigint,                       -- null: there is none
  add column lift_was_set boolean not null default false,    -- before it began
  add column era bigint not null default 0;                  -- grows with each quarantine
update installation set quarantine_number = substring(quarantine from '^quarantine (\d+):')::bigint;
