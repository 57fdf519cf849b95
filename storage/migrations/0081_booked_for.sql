-- What a journal was booked for, and which item of a statement a break is about, get columns of their own
-- (ledger/state/booked_for.hpp). They are filled from the keys, which stay as they are. No seal covers these columns.
alter table journal_entries
  add column booked_as text not null default '',
  add column for_item_kind text not null default '',
  add column for_item_id bigint,
  add column for_break uuid,
  add column for_settlement uuid;
alter table breaks
  add column item_kind text not null default '',
  add column item_id bigint;

-- The reverse of type_id, for the 26 characters after the prefix.
create function pg_temp.uuid_of(id text) returns uuid language sql strict as $$
  select (lpad(to_hex(substr(bits, 3, 64)::bit(64)::bigint), 16, '0') || lpad(to_hex(substr(bits, 67)::bit(64)::bigint), 16, '0'))::uuid
  from (select string_agg((strpos('0123456789abcdefghjkmnpqrstvwxyz', substr(id, n, 1)) - 1)::bit(5)::text, '' order by n)
        from generate_series(1, 26) n) decoded(bits)
$$;

update journal_entries
set booked_as = case when idem_key like 'by hand %' then 'by_hand'
                     when idem_key like 'owner of brk%' then 'owner'
                     when idem_key like '% of brk% for set%' then 'break_of_payment'
                     when idem_key like '% of brk%' then 'break'
                     when idem_key like '% by rule' then 'rule'
                     when idem_key like '% arriving' then 'arrival'
                     when idem_key like '% has not arrived' then 'false_arrival'
                     when idem_key like 'not\_credited of set%' then 'not_credited'
                     when idem_key like '% of set%' then 'payment'
                     else '' end,
    for_item_kind = coalesce(substring(idem_key from '^(line|entry|opening|gap) -?\d'), ''),
    for_item_id = substring(idem_key from '^(?:line|entry|opening|gap) (-?\d{1,19})')::bigint,
    for_break = pg_temp.uuid_of(substring(idem_key from 'brk_(\w{26})')),
    for_settlement = pg_temp.uuid_of(substring(idem_key from 'set_(\w{26})'))
where caller = 'settled' and idem_key like '% %';
update breaks set item_kind = split_part(item, ' ', 1), item_id = split_part(item, ' ', 2)::bigint where item <> '';
drop function pg_temp.uuid_of;

create index journals_of_break on journal_entries (for_break) where for_break is not null;
create index journals_of_settlement on journal_entries (for_settlement) where for_settlement is not null;
