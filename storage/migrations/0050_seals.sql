-- The history in periods (docs/history.md).

-- A period begins after the end of the one before. Its end is what one snapshot has shown.
create table seals (
  number integer primary key,
  last_seq bigint not null,
  last_hash bytea not null,
  last_at timestamptz not null,
  last_settlement uuid not null,
  last_journal uuid not null,   -- of fundings and compensations
  closed_at timestamptz not null default now(),
  sealed_at timestamptz,        -- when all rules held for the first time
  checked_at timestamptz,       -- and for the last time. Null: each check reads this period
  root text,                    -- of the hash tree over its records. These three are hexadecimal
  public_key text,
  signature text
);
create index seals_by_check on seals (checked_at);
create index seals_by_event on seals (last_seq);
create index seals_by_key on seals (public_key);

-- The accounts that were opened or changed in a period.
create table seal_balances (
  seal integer not null,
  account_id uuid not null,
  version_before bigint not null,
  balance_before bigint not null,
  version bigint not null,
  balance bigint not null
);
create index balances_of_seal on seal_balances (seal);

-- Each account at the end of the last period.
create table seal_accounts (account_id uuid primary key, version bigint not null, balance bigint not null) with (fillfactor = 70);

-- The settlements that became COMPLETED or FAILED in a sealed period. Neither state is ever left.
create table seal_sums (
  ended timestamptz not null,   -- both are the beginning of a minute
  created timestamptz not null,
  bank text not null,           -- that of our nostro, if it has one
  connector text not null,
  kind settlement_kind not null,
  flow settlement_flow not null,
  status settlement_status not null,
  outcome text not null,
  currency char(3) not null,
  count bigint not null,
  amount numeric not null,
  moved numeric not null,       -- the amount as that bank has seen it
  fees numeric not null,
  primary key (ended, created, bank, connector, kind, flow, status, outcome, currency)
);
create index on seal_sums (created);
-- The same by days of UTC.
create table seal_day_sums (like seal_sums including all);

-- The entries of nostros in a sealed period.
create table seal_movements (
  seal integer not null,
  minute timestamptz not null,
  account_id uuid not null,
  last_version bigint not null,
  came_in numeric not null,
  went_out numeric not null,
  other numeric not null        -- not by a settlement
);
create index movements_by_minute on seal_movements (minute);

-- These can still be booked late, so no sum keeps them.
create index rolled_back on settlement_transactions (finalized_at) where status = 'ROLLED_BACK';
drop index ended_unpaid;

-- The index of searches (storage/rows/pg_search_index.hpp). A block has the ids after its first bound, up to its second.
create table search_blocks (after_id uuid not null, last_id uuid primary key, terms integer[] not null);
alter table search_blocks alter terms set storage plain;
create index blocks_of_term on search_blocks using gin (terms);
create function search_term(field integer, value text) returns integer language sql immutable
  as 'select (field << 21) | (hashtext(value) & 2097151)';
drop index settlement_search;

-- The version of an account just before a moment. Versions and times rise together. The moment must not be archived.
create function version_before(account uuid, newest bigint, moment timestamptz) returns bigint language plpgsql stable as $$
declare
  low bigint := 0;
  high bigint := newest;
  tried bigint := newest;
begin
  while low < high loop
    if exists (select from ledger_entries where account_id = account and version = tried and at >= moment) then
      high := tried - 1;
    else
      low := tried;
    end if;
    tried := case low when 0 then 1 else (low + high + 1) / 2 end;
  end loop;
  return low;
end $$;
