-- The four large tables are partitioned by time (docs/decisions/0051). What they have becomes the first one: its rows
-- are read once, and are not written again.

-- No unique index spans partitions, so the keys have a table of their own. It is never purged.
create table settlement_keys (id uuid not null, idem_key text collate "C" not null, caller text not null);
insert into settlement_keys select id, idem_key, caller from settlement_transactions;
drop index settlement_idempotency;
create unique index settlement_idempotency on settlement_keys (idem_key, caller);
create trigger append_only before update or delete on settlement_keys for each row execute function refuse_change();

-- Partial indexes contain the status, so a changed row gains nothing from room in its page.
alter table settlement_transactions reset (fillfactor);

create view partitioned_tables(name, key) as
  values ('settlement_transactions', 'id'), ('ledger_entries', 'at'), ('settlement_attempts', 'settlement_id'), ('events', 'at');

-- Each of these tables has the partition NAME_SUFFIX. The last one has no end, so no time of the clock is without a partition.
create table history_partitions (suffix text primary key, begins timestamptz not null, ends timestamptz not null);

create view missing_partitions as
  select t.name || '_' || p.suffix as name from partitioned_tables t, history_partitions p
  where not exists (select from pg_inherits where inhrelid = to_regclass(t.name || '_' || p.suffix));

create function first_id_at(moment timestamptz) returns uuid language sql immutable
  as $$ select rpad(lpad(to_hex((extract(epoch from moment) * 1000)::bigint), 12, '0'), 32, '0')::uuid $$;
create function time_of_id(id uuid) returns timestamptz language sql immutable
  as $$ select to_timestamp(('x' || left(replace(id::text, '-', ''), 12))::bit(48)::bigint / 1000.0) $$;

create function partition_bound(key text, moment timestamptz) returns text language sql stable as $$
  select case when moment = '-infinity' then 'minvalue' when moment = 'infinity' then 'maxvalue'
              when key = 'at' then quote_literal(moment) else quote_literal(first_id_at(moment)) end $$;

-- The model gives them the primary keys of events and entries, which only a partition can have.
create procedure create_partitions(suffix text, model text) language plpgsql as $$
declare
  t text;
begin
  for t in select name from partitioned_tables loop
    execute format('create table %I (like %I including all)', t || '_' || suffix, t || '_' || model);
  end loop;
end $$;

create procedure attach_partitions(suffix text, begins timestamptz, ends timestamptz) language plpgsql as $$
declare
  t record;
begin
  for t in table partitioned_tables loop
    execute format('alter table %I attach partition %I for values from (%s) to (%s)',
                   t.name, t.name || '_' || suffix, partition_bound(t.key, begins), partition_bound(t.key, ends));
  end loop;
  insert into history_partitions values (suffix, begins, ends);
end $$;

-- Ends the last partition with the month of this moment, or of its own newest row, and begins another.
create procedure begin_partitions_after(moment timestamptz) language plpgsql set timezone = 'UTC' as $$
declare
  last history_partitions;
  t record;
  newest timestamptz;
begin
  delete from history_partitions where ends = 'infinity' returning * into strict last;
  for t in select *, name || '_' || last.suffix as part from partitioned_tables loop
    execute format('alter table %I detach partition %I', t.name, t.part);
    execute format(case t.key when 'at' then 'select max(at) from %I' else 'select time_of_id(%2$I) from %1$I order by %2$I desc limit 1' end,
                   t.part, t.key) into newest;
    moment := greatest(moment, last.begins, newest);
  end loop;
  moment := date_trunc('month', moment) + interval '1 month';
  call attach_partitions(last.suffix, last.begins, moment);
  call create_partitions(to_char(moment, 'YYYY_MM'), last.suffix);
  call attach_partitions(to_char(moment, 'YYYY_MM'), moment, 'infinity');
end $$;

-- Indexes, triggers, rights and views follow a table that is renamed. So they are made again for the table that takes its name,
-- also those that the house has added.
do $$
declare
  tables constant regclass[] := array(select name::regclass from partitioned_tables);
  again constant text[] :=
    array(select pg_get_indexdef(indexrelid) from pg_index where indrelid = any(tables) and indisvalid and not indisunique)
    || array(select pg_get_triggerdef(oid) from pg_trigger where tgrelid = any(tables) and not tgisinternal)
    || array(select format('grant %s %s on %s to %s', privilege_type, columns, owner_table::regclass,
                           case grantee when 0 then 'public' else grantee::regrole::text end)
             from (select oid, '', relacl from pg_class
                   union all select attrelid, format('(%I)', attname), attacl from pg_attribute where not attisdropped)
                  as rights(owner_table, columns, acl), aclexplode(acl)
             where owner_table = any(tables))
    || pg_get_functiondef('posting_of'::regproc)
    || array(select distinct format('create or replace view %s %s as %s', v.oid::regclass,
                                    'with (' || array_to_string(v.reloptions, ', ') || ')', pg_get_viewdef(v.oid))
             from pg_depend d join pg_rewrite r on d.classid = 'pg_rewrite'::regclass and r.oid = d.objid join pg_class v on v.oid = r.ev_class
             where d.refobjid = any(tables) and v.relkind = 'v' and pg_has_role(v.relowner, 'usage')
               and has_schema_privilege(v.relnamespace, 'create'));
  statement text;
begin
  foreach statement in array
    array(select format('alter index %s rename to %I', oid::regclass, left(relname, 57) || '_first')
          from pg_index join pg_class on oid = indexrelid where indrelid = any(tables))
    || array(select format('drop trigger %I on %s', tgname, tgrelid::regclass) from pg_trigger where tgrelid = any(tables) and not tgisinternal)
    || array(select format('alter table %1$s rename to %1$s_first; '
                           'create table %1$s (like %1$s_first including defaults including constraints) partition by range (%2$s)', name, key)
             from partitioned_tables)
    || again
  loop
    execute statement;
  end loop;
end $$;
drop function posting_of(settlement_transactions_first, uuid);

alter table settlement_transactions add primary key (id), drop constraint has_a_status;
alter table settlement_transactions add constraint has_a_status check (status <= 'ROLLED_BACK') not valid;
alter table settlement_attempts add primary key (settlement_id, n);
call attach_partitions('first', '-infinity', 'infinity');
call begin_partitions_after(now());

-- The archive (docs/archive.md).

-- Each has the periods up to its seal, and the settlements up to `last_id` that nothing needed any more.
create table archives (
  seal integer primary key,
  name text not null,
  ends timestamptz not null,   -- of its last month. The retention counts from here
  last_id uuid not null,
  settlements bigint not null,
  made_at timestamptz not null
);
create trigger append_only before update or delete on archives for each row execute function refuse_change();

create view archive_end as
  select a.seal, a.last_id, s.last_seq, s.last_hash, s.last_at, s.last_journal
  from archives a join seals s on s.number = a.seal order by a.seal desc limit 1;

-- A row is written before its file, and stays after it as the record of the purge.
create table archive_files (
  name text primary key,
  archive integer,             -- null: its export has not ended
  content text not null check (content in ('manifest', 'ledger', 'details')),
  size bigint not null,
  sha256 text not null,
  version text not null default '',   -- in a bucket
  locked_until timestamptz not null,  -- there
  checked_at timestamptz,
  due_since timestamptz,
  purged_at timestamptz
);

-- Each account at the end of the archive.
create table archived_accounts (like seal_accounts including all);

-- What archived settlements have paid. It is never purged. A transfer has its transfer_id and its wallet.
create table archived_obligations (id uuid not null, obligation_id text not null, payer text, wallet uuid);
create index on archived_obligations (hashtextextended(obligation_id, 0));
create trigger append_only before update or delete on archived_obligations for each row execute function refuse_change();

create function guard_new_settlements() returns trigger language plpgsql as $$
begin
  insert into settlement_keys select id, idem_key, caller from added order by idem_key;
  -- A refund may have been decided just before its payment was archived.
  if exists (select from archives) then
    if exists (select from added a where parent is not null
                 and not exists (select from settlement_transactions where id = a.parent offset 0)) then
      raise exception 'the parent of a new settlement is archived' using errcode = '23503';
    end if;
  end if;
  return null;
end $$;
create trigger one_settlement_per_key after insert on settlement_transactions
  referencing new table as added for each statement execute function guard_new_settlements();

-- Of an archived day, this is the last entry before it that has stayed.
create or replace function version_before(account uuid, day date) returns bigint language plpgsql stable as $$
declare
  low bigint := 0;
  high bigint := (select version from accounts where id = account);
  middle bigint;
begin
  while low < high loop
    middle := (low + high + 1) / 2;
    if (select at from ledger_entries where account_id = account and version >= middle order by version limit 1)
       < day::timestamp at time zone 'UTC' then
      low := middle;
    else
      high := middle - 1;
    end if;
  end loop;
  return low;
end $$;
