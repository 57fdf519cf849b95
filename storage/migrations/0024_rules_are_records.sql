-- Windows, calendars and profiles of banks become records, with versions and a second person. Each one of today is
-- version 1. The values have the form that domain/rule_records.hpp reads.
create function pg_temp.clock(name text, minutes integer) returns jsonb language sql as $$
  select jsonb_build_object(name, to_char((minutes + 1440) % 1440 * interval '1 minute', 'HH24:MI'),
                            name || '_day', (minutes + 1440) / 1440 - 1) $$;

insert into records(kind, name, version, state, value, valid_from, changed_by, reason, at)
select kind, name, 1, 'in_force', value::text, now(), 'settled', 'taken over from an earlier version', now()
from (
  select 'window', name, jsonb_build_object(
    'name', name, 'currency', currency, 'method', method, 'zone', zone, 'weekdays', weekdays,
    'calendar', nullif(calendar, ''), 'effective_from', effective_from, 'effective_to', effective_to,
    'sessions', (select jsonb_agg(pg_temp.clock('opens', o) || pg_temp.clock('closes', c) || pg_temp.clock('cut_off', k)
                                  order by place)
                 from unnest(opens, closes, cut_offs) with ordinality as session(o, c, k, place)))
  from settlement_windows
  union all
  select 'calendar', c.name, jsonb_build_object('name', c.name, 'rules', coalesce((
    select jsonb_agg(jsonb_strip_nulls(jsonb_build_object(
      'name', h.name, 'kind', kind, 'month', nullif(month, 0), 'day', nullif(day, 0),
      'days', case when kind = 'easter' then days end, 'nth', nullif(nth, 0), 'weekday', nullif(weekday, 0),
      'date', date, 'observance', observance, 'first_year', nullif(first_year, 0), 'last_year', nullif(last_year, 0),
      'provisional', provisional)) order by position)
    from holiday_rules h where h.calendar = c.name), '[]'))
  from calendars c
  union all
  select 'bank', bic, jsonb_build_object('name', name, 'status', status) from bank_profiles
) as rule(kind, name, value);

drop function pg_temp.clock;
drop table settlement_windows, holiday_rules, calendars, bank_profiles;

-- The windows that hold, under the name that the requirements give them.
create view settlement_windows as
select r.name, w.*, r.version, r.changed_by, r.approved_by
from (select distinct on (name) * from records where kind = 'window' and state = 'in_force'
      order by name, version desc) r,
     jsonb_to_record(r.value::jsonb) as w(currency char(3), method text, zone text, weekdays integer[], calendar text,
                                          effective_from date, effective_to date, sessions jsonb)
where r.value is not null;
