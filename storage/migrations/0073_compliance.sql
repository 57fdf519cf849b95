-- Sanctions lists, customers, what wallets have sent and received for their ceilings, and the checked names of payrolls.
-- The sums of the ceilings begin with this migration.

-- A record of the kind screening_list names its entries by this digest.
create table screening_contents (
  sha256  text primary key,
  entries text not null  -- a line of JSON for each
);
create trigger append_only before update or delete on screening_contents for each row execute function refuse_change();

create table customers (
  id           uuid primary key,
  reference    text unique,  -- null: it was made anonymous
  name         text not null,
  birth_date   date,
  tier         smallint not null check (tier between 0 and 9),
  changed_at   timestamptz not null,
  former_names json not null
);
create table customer_wallets (
  account_id  uuid primary key,
  customer_id uuid not null references customers
);
create index wallets_of_customer on customer_wallets (customer_id);

-- Null until a wallet sends or receives. The statement that changes its balance writes them.
alter table accounts add column turnover_day date, add column sent_in_day bigint, add column sent_in_month bigint,
  add column received_in_month bigint;

alter table bulk_jobs add column name_checks text not null default '';
