-- Each table has a replica identity. Without one, a publication for all tables makes its updates and deletes fail.

alter table settlement_keys replica identity using index settlement_idempotency;

do $$
declare name regclass;
begin
  for name in select unnest('{installation,archived_obligations,seal_balances,seal_movements}'::regclass[])
              union all select inhrelid from pg_inherits where inhparent = 'fund_locks_archive'::regclass loop
    execute format('alter table %s replica identity full', name);
  end loop;
end $$;
