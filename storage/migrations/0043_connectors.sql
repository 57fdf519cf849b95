-- Connectors that change while the program runs (docs/connectors.md). Their settings are records. storage/connectors/
-- writes these tables, outside the commits of the ledger.

alter table bank_connectors_registry
  add column source                 text   not null default 'file' check (source in ('file','record','sandbox')),
  add column status                 text   not null default 'removed' check (status in ('active','draining','testing','removed')),
  add column priority               int    not null default 0,
  add column config                 jsonb  not null default '{}',  -- secrets are references
  add column circuit_breaker_state  text   not null default 'CLOSED' check (circuit_breaker_state in ('CLOSED','OPEN','HALF_OPEN')),
  add column address                text   not null default '',
  add column moved_at               timestamptz,                   -- "not found" proves nothing of a payment that was sent before
  add column live_addresses         text[] not null default '{}';  -- where it was ever active

create function set_updated_at() returns trigger language plpgsql as
  $$ begin new.updated_at = now(); return new; end $$;
create trigger keep_updated_at before update on bank_connectors_registry for each row execute function set_updated_at();

-- What is known about the secrets in use. Their values are never in the database.
create table bank_connector_secrets (
  connector   text not null references bank_connectors_registry,
  setting     text not null,
  reference   text not null,
  rotated_at  timestamptz,  -- null: its source does not say
  expires_at  timestamptz,  -- of a certificate
  primary key (connector, setting)
);

-- Each call to a bank. The bodies are redacted.
create table bank_connector_logs (
  id             bigint      generated always as identity,
  created_at     timestamptz not null,  -- the call began
  duration_us    bigint      not null,
  settlement_id  uuid,
  http_status    int,
  connector      text collate "C" not null,
  operation      text        not null,
  trace_id       text        not null,
  outcome        text        not null,
  error_code     text        not null,
  request_line   text        not null,
  request        text        not null,
  response       text        not null,
  primary key (connector, id)
);
create index exchanges_of_a_settlement on bank_connector_logs (settlement_id) where settlement_id is not null;

create table connector_certifications (
  connector  text        not null,
  at         timestamptz not null default now(),
  report     text        not null,  -- JSON
  primary key (connector, at)
);
create trigger append_only before update or delete on connector_certifications for each row execute function refuse_change();

-- An empty list allows all.
create view bank_profiles as
  select name as bic, coalesce(value ->> 'name', '') as name, value ->> 'status' as status,
         array(select jsonb_array_elements_text(value -> 'supported_rails')) as supported_rails,
         array(select jsonb_array_elements_text(value -> 'currencies')) as currencies, at as updated_at
  from (select distinct on (name) name, value::jsonb, at from records
        where kind = 'bank' and state = 'in_force' order by name, version desc) newest
  where value is not null;
