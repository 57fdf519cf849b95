-- Nettings that take several steps. Nothing that is stored changes.
-- The row of such a run in `nettings` takes its key and its obligations, and posts nothing. Each part that is booked has another.
alter table nettings add column is_run boolean not null default false;

create table netting_runs (
  id          uuid primary key references nettings,
  reference   text not null unique,  -- the end of the ids of its messages
  progress    text not null,         -- JSON: domain/nettings/netting_run.hpp
  changed_at  bigint not null,       -- in microseconds, like installation.era
  -- These follow from `progress`.
  state       text not null,
  currency    text not null,
  owed        bigint not null,
  connector   text not null,
  sent        text[] not null        -- its messages that may leave, and have no verdict
);
create index open_netting_runs on netting_runs (id) where state <> 'ended';
