-- The house's own books: own transfers, journal entries by hand, sums by day, and the proofs of cover.
-- It reads each sealed entry once, to make those sums.

alter type settlement_flow add value 'own_transfer';
alter type settlement_flow add value 'own_outside';
alter type settlement_kind add value 'own_transfer';

drop trigger account_is_valid on accounts;
create trigger account_is_valid
  after insert or update of kind, status, bank, floor, low_threshold, high_threshold on accounts for each row
  when (new.kind not in ('nostro','vostro','wallet','treasury','fee','suspense','clearing','transit',
                         'own_transit','cost','income','tax','equity')
        or new.status not in ('open','closed')
        or (new.kind in ('nostro','vostro') and new.bank = '')
        or (new.floor <> -9223372036854775808 and new.floor not between -4000000000000000000 and 4000000000000000000)
        or new.low_threshold > new.high_threshold)
  execute function refuse_row();
create index fee_and_cost_accounts on accounts (kind, currency, id) where kind in ('fee','cost');

create or replace view chk.balance as
  select type_id('acc', id) as account, currency::text as ccy, case when debit then balance else -balance end as balance,
         held as hold,
         case when debit or floor = -9223372036854775808 then floor
              else greatest(floor::numeric - 2 * balance::numeric, -9223372036854775808)::bigint end as floor
  from (select id, currency, balance, held, floor, kind in ('nostro','treasury','clearing','own_transit','cost') as debit from accounts) a;
create or replace view settled_on_us as
  select s.id from settlement_transactions s
  join accounts d on d.id = s.debit_account join accounts c on c.id = s.credit_account
  where d.kind not in ('nostro','treasury','clearing') and c.kind not in ('nostro','treasury','clearing') or s.connector = 'house';

alter table journal_entries drop constraint journal_entries_kind_check,
  add constraint journal_entries_kind_check check (kind in ('funding','adjustment','return','entry'));

-- The lines of the entries that two people have made.
create table manual_lines (
  entry      text not null,         -- the name of its record
  journal_id uuid not null,
  account_id uuid not null,
  amount     bigint not null,
  day        date not null,         -- in whose figures it counts
  at         timestamptz not null,
  primary key (journal_id, account_id),
  unique (entry, account_id)
);
create view backdated_lines as select * from manual_lines where day <> (at at time zone 'UTC')::date;
create trigger append_only before update or delete on manual_lines for each row execute function refuse_change();

-- When its item left suspense.
alter table breaks add column cleared_at timestamptz;
create index credits_in_suspense on breaks (currency) where in_suspense > 0;
create index cleared_breaks on breaks (cleared_at) where cleared_at is not null;

-- What an own transfer has besides its settlement. The row stays when that is archived.
create table own_transfers (
  id           uuid primary key,
  type         text not null check (type in ('transfer','sweep','refill')),
  from_account uuid not null,
  to_account   uuid not null,
  key          text not null,     -- the letters and digits of its client's reference
  needed_by    timestamptz,
  after_match  bigint not null,   -- its matches have higher ids
  debit_match  bigint,
  credit_match bigint,
  ended_at     timestamptz,       -- it has arrived, or is written off
  arrival      uuid,
  archived_sum bigint             -- what it had moved when it was archived
);
create index own_transfers_not_ended on own_transfers (id) where ended_at is null and archived_sum is null;

-- The version of a journal's entry. Entries have no index by journal.
create function entry_of(account uuid, journal uuid, posted timestamptz) returns bigint language sql stable as $$
  select e.version
  from (select version_before(id, version, posted) as low, version_before(id, version, posted + '1 us') as high from accounts where id = account offset 0) near,
       lateral (select * from ledger_entries where account_id = account and version between low - 100 and high + 100 offset 0) e
  where e.journal_id = journal $$;

-- The entries of all sealed periods, by the day of their posting in UTC. Wallets and vostros have the id zero.
create table day_sums (
  day        date not null,
  currency   char(3) not null,
  kind       text not null,
  account_id uuid not null,
  debits     numeric not null,
  credits    numeric not null,
  overdrawn  numeric not null,   -- by how much customers' balances below zero have grown
  primary key (day, currency, kind, account_id)
);
-- What was archived before these sums existed stands in them as one balance on this day.
alter table installation add column sums_carried_on date;
update installation set sums_carried_on = (select (last_at at time zone 'UTC')::date from archive_end);

insert into day_sums
select day, currency, kind, case when kind in ('wallet','vostro') then '00000000-0000-0000-0000-000000000000' else id end,
       sum(greatest(amount, 0)), sum(greatest(-amount, 0)),
       coalesce(sum(least(balance_after + amount, 0) - least(balance_after, 0)) filter (where kind in ('wallet','vostro')), 0)
from (select account_id, (e.at at time zone 'UTC')::date, e.amount, e.balance_after
      from ledger_entries e join seal_accounts closed using (account_id) left join archived_accounts gone using (account_id)
      left join (select account_id, min(version_before) as version from seal_balances
                 where seal in (select number from seals where sealed_at is null) group by 1) unsealed using (account_id)
      where e.version > coalesce(gone.version, 0) and e.version <= coalesce(unsealed.version, closed.version)
      union all
      select account_id, (select sums_carried_on from installation),
             case when kind in ('nostro','treasury','clearing') then gone.balance else -gone.balance end, gone.balance
      from archived_accounts gone join accounts on id = account_id where gone.balance <> 0) sealed(id, day, amount, balance_after)
join accounts using (id) group by 1, 2, 3, 4;

-- For the forecast. The checks of released programs expect only nostros in seal_movements.
create table treasury_movements (like seal_movements including all);
alter table treasury_movements replica identity full;

-- Whoever removes all seals to have them made again need not know these two tables.
create function forget_day_sums() returns trigger language plpgsql as $$
  begin delete from day_sums; delete from treasury_movements; return null; end $$;
create trigger sums_go_with_seals after truncate on seals execute function forget_day_sums();

-- The answer of an operator's API that is nearest to the end of a day.
create table stated_balances (
  account_id uuid not null,
  day        date not null,
  at         timestamptz not null,
  balance    bigint not null,
  answer     text not null,
  primary key (account_id, day)
);

-- A day gets a further version when its figures change, as by a statement that comes late.
create table cover_proofs (
  day     date not null,
  version integer not null,
  figures text not null,   -- a hash of its rows
  content text not null,
  primary key (day, version)
);
create trigger append_only before update or delete on cover_proofs for each row execute function refuse_change();
