-- The statements of banks, and their comparison with our books (docs/reconciliation.md). storage/statements/ writes and
-- reads these tables. Amounts have the bank's sign: below zero, money leaves our account.

-- The number that an account of ours has at its bank.
alter table accounts add column external_id text not null default '';
create index treasury_accounts_by_id on accounts (id) where kind = 'treasury';

-- Files -----------------------------------------------------------------------------------------------------

create table bank_statements_raw (
  id              uuid        primary key,
  file_hash       bytea       not null,             -- SHA-256
  file_name       text        not null,
  file_size       bigint      not null,
  fetched_from    text        not null,             -- a connector; empty: a client has sent it
  imported_by     text        not null,
  imported_at     timestamptz not null,
  object          text        not null,             -- its address in S3; empty: it is in bank_statement_bytes
  object_version  text        not null,
  columns         text        not null,             -- JSON: the title from which each field of a sheet was read
  standing        text        not null check (standing in ('unconfirmed','faulty','evidence','withdrawn'))
);
create unique index one_import_per_file on bank_statements_raw (file_hash, (fetched_from <> ''))
  where standing <> 'withdrawn';
create index files_to_accept on bank_statements_raw (id) where standing in ('unconfirmed','faulty');
create trigger append_only before delete or update of id, file_hash, file_name, file_size, fetched_from, imported_by,
  imported_at, object, object_version, columns on bank_statements_raw for each row execute function refuse_change();

create table bank_statement_bytes (
  file_hash  bytea  not null,
  n          bigint not null,  -- pieces of 1 MiB, from 0
  bytes      bytea  not null,
  primary key (file_hash, n)
);
alter table bank_statement_bytes alter column bytes set storage external;  -- compression would double the import's time
create trigger append_only before update or delete on bank_statement_bytes for each row execute function refuse_change();

-- Pages that follow one another are one row.
create table bank_statements (
  id            bigint   primary key,
  file_id       uuid     not null,
  account_id    uuid     not null,
  format        text     not null,
  final         boolean  not null,             -- no report during the day, and no advice
  line          bigint   not null,             -- of the file
  account       text     not null,             -- as the bank has written it
  currency      text     not null,
  reference     text     not null,
  number        text     not null,             -- of its last page, as is the next one
  page          text     not null,
  opening       numeric,
  opening_date  date,
  closing       numeric,
  closing_date  date,
  credits       numeric  not null,
  debits        numeric  not null,
  scale         bigint   not null,             -- minor units in one unit of the currency
  first_day     date     not null,
  last_day      date     not null,
  first_line    bigint   not null,             -- its lines have the ids from here
  last_line     bigint   not null,             -- to here
  errors        bigint   not null,
  warnings      bigint   not null,
  repeated      bigint   not null default 0,
  -- apart: its file is faulty or withdrawn. new: its lines count, and were never compared with the books.
  stage         text     not null default 'apart' check (stage in ('apart','new','compared'))
);
create index statements_of_file on bank_statements (file_id);
create index statements_of_account on bank_statements (account_id, last_day);
create index first_statements on bank_statements (account_id, first_day) where stage <> 'apart';
create index new_statements on bank_statements (account_id) where stage = 'new';

create table bank_statement_problems (
  statement_id  bigint  not null,
  n             integer not null,
  error         boolean not null,
  line          bigint  not null,
  tag           text    not null,
  phrase        text    not null,              -- Text::stored
  primary key (statement_id, n)
);

create table bank_statement_lines (
  id                    bigint  primary key,
  statement_id          bigint  not null,
  minor                 bigint,                -- the amount in minor units; null: the line does not count
  party                 bigint  not null,      -- this, `keys` and the next four are LineClues
  line                  bigint  not null,      -- of the file
  booking_date          date,
  value_date            date,
  reversal              boolean not null,
  ours                  boolean not null,
  described             boolean not null,
  takes_back            boolean not null,
  charge                boolean not null,
  keys                  text    not null,
  amount                numeric not null,
  currency              text    not null,
  status                text    not null,
  transaction_type      text    not null,
  reference             text    not null,      -- of the account's owner
  end_to_end_id         text    not null,
  batch_reference       text    not null,
  bank_reference        text    not null,
  counterparty_name     text    not null,
  counterparty_account  text    not null,
  counterparty_bank     text    not null,
  description           text    not null,
  return_reason         text    not null,
  information           text    not null,
  charges               numeric
);
create index lines_that_take_back on bank_statement_lines (minor) where takes_back and not ours;
create trigger append_only before delete on bank_statement_lines for each row execute function refuse_change();

-- A line that an earlier statement has, too. It counts once, under the id of the first one.
create table bank_statement_repeats (
  line          bigint  primary key,
  statement_id  bigint  not null,
  first         bigint  not null,
  speaks        boolean not null default false  -- its facts replace those of the first: it is evidence, or says more
);
create index repeats_of_line on bank_statement_repeats (first);

-- Matching --------------------------------------------------------------------------------------------------

-- Where the comparison of an account begins, and how far it has come.
create table reconciled_accounts (
  account_id     uuid    primary key,
  first_day      date    not null,             -- of its first statement
  opening        bigint,                       -- with which that opens
  first_version  bigint  not null,             -- the entries after this one
  last_version   bigint  not null              -- and up to this one were compared
);

-- What was compared and is not matched. So a comparison reads only this, and what is new.
create table reconciliation_open_items (
  account_id     uuid    not null,
  is_line        boolean not null,
  id             bigint  not null,             -- of a line; of an entry: its version
  looked_up      bigint,                       -- the line whose reference was looked for among all settlements
  settlement_id  uuid,                         -- which has that reference
  primary key (account_id, is_line, id)
);

-- The lines of a match add up to its entries, unless the reason is 'opening'.
create table reconciliation_matches (
  id          bigint   generated always as identity primary key,
  account_id  uuid     not null,
  amount      bigint   not null,               -- the sum of its entries
  at          timestamptz not null default now(),
  first_day   date     not null,               -- of its items
  last_day    date     not null,
  state       text     not null check (state in ('matched','suggested','undone')),
  reason      text     not null,               -- MatchReason
  lines       bigint[] not null,               -- both in the order of the ids
  entries     bigint[] not null,
  decided_by  text     not null default ''     -- who made or undid it
);
create index match_of_line on reconciliation_matches ((lines[1]));
create index matches_of_several_lines on reconciliation_matches using gin (lines) where cardinality(lines) > 1;
create index matches_over_night on reconciliation_matches (account_id, last_day) where first_day < last_day;
create index matches_to_remember on reconciliation_matches (account_id, id) where state <> 'matched' or reason = 'opening';

-- A line shows at most one notice of a participant that pays, and one of a participant that is paid.
create table hub_evidence (
  notice_id  uuid    primary key,
  line       bigint  not null,
  pays       boolean not null,
  unique (line, pays)
);

-- The state of an account after each comparison. Balances are at the end of `day`, in minor units.
create table reconciliation_reports (
  id                  bigint  generated always as identity primary key,
  account_id          uuid    not null,
  at                  timestamptz not null default now(),
  day                 date    not null,        -- the last one that a statement has
  book_balance        bigint  not null,
  open_lines          bigint  not null,        -- sums
  open_entries        bigint  not null,
  opening_difference  bigint  not null,
  bank_balance        bigint,
  bank_day            date,
  evidence            boolean not null,
  lines               bigint  not null,        -- counts
  unmatched_lines     bigint  not null,
  unmatched_entries   bigint  not null,
  suggestions         bigint  not null,
  breaks              bigint  not null,
  lost                bigint  not null
);
create index reports_of_account on reconciliation_reports (account_id, id);

-- The version of an account when this day began in UTC. Entries are in the order of their times, so it halves the range.
create function version_before(account uuid, day date) returns bigint language plpgsql stable as $$
declare
  low bigint := 0;
  high bigint := (select version from accounts where id = account);
  middle bigint;
begin
  while low < high loop
    middle := (low + high + 1) / 2;
    if (select at from ledger_entries where account_id = account and version = middle) < day::timestamp at time zone 'UTC'
    then low := middle; else high := middle - 1; end if;
  end loop;
  return low;
end $$;

-- Breaks ----------------------------------------------------------------------------------------------------

-- A break that a statement has opened has its proposed booking. One settlement can have several of one kind.
alter table breaks
  add column account_id uuid,                  -- ours at the bank
  add column item text not null default '',    -- ItemName
  add column posting bigint not null default 0,
  add column book_to uuid,                     -- null: suspense
  add column booking text not null default ''; -- in words
drop index one_open_break;
create unique index one_open_break on breaks (kind, subject_id) where state = 'open';
create index breaks_of_account on breaks (account_id) where account_id is not null;
