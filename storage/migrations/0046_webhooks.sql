-- Webhooks. Neither table has a secret, a name or a phone number: bodies are made when they are sent.
create table webhooks (
  id               uuid primary key,
  participant      text not null,
  url              text not null,
  types            text not null,    -- with commas between them
  description      text not null,
  state            text not null check (state in ('enabled','disabled','gone','failed','removed')),
  salt             text not null,    -- its secret is made of this and SECRET_KEY
  former_salt      text not null default '',
  former_ends_at   timestamptz,
  version          bigint not null default 1,  -- grows with each request that changes it or its deliveries
  after_seq        bigint not null,  -- the events up to this one have become deliveries
  failing_since    timestamptz,
  created_by       text not null,
  created_at       timestamptz not null default now()
);
create index webhooks_of_participant on webhooks (participant, id) where state <> 'removed';

create table webhook_deliveries (
  webhook     uuid not null,
  number      bigint generated always as identity,
  event       uuid not null,
  event_at    timestamptz not null,
  type        text not null,
  subject     text not null,
  state       text not null default 'pending' check (state in ('pending','delivered','failed')),
  due_us      bigint not null default 0,  -- of the next try, in Unix microseconds. 0: in its turn; -1: before all others
  attempts    integer not null default 0,
  first_at    timestamptz,
  last_at     timestamptz,
  status      integer not null default 0,  -- this and the next two are of the last try
  error       text not null default '',
  took_ms     integer not null default 0,
  primary key (webhook, number)
);
create index pending_deliveries on webhook_deliveries (webhook, due_us, number) where state = 'pending';
create index failed_deliveries on webhook_deliveries (webhook, number) where state = 'failed';
