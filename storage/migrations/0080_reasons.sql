-- Why an order waits, and what an approval covers, become data: a JSON array of objects with a kind and a subject
-- (domain/settlements/reasons.hpp), or an empty text. No seal covers these columns.
alter table settlement_transactions add column reasons text not null default '';
alter table operator_actions add column covers text not null default '';

-- Earlier releases kept both only as sentences, which are read here for the last time. A sentence that does not fit
-- gives no reason. An approval then covers less, and its order goes back to review at its turn.
create function pg_temp.matches_in(sentences text) returns table (kind text, subject text) language sql as $$
  select 'sanctions_match', format('%s %s: %s ~ %s', m[4], m[3], m[2], m[1])
  from regexp_matches(sentences, '"([^"]*)" matches "([^"]*)", entry ([^"]*) of the list ([^ "]+) \(score \d+: ', 'g') m
  union
  select 'sanctions_match', format('blocked_list %s: %s ~ %s', m[3], m[2], m[1])
  from regexp_matches(sentences, 'held for compliance: "([^"]*)" [a-z, ]+ "([^"]*)" \(line \d+, compared as "[^"]*"\) '
                                 '\(entry "[^"]*", line \d+: ((?:[^()]|\([^()]*\))*)\)', 'g') m
$$;

create function pg_temp.reason(kind text, subject text) returns text language sql as $$
  select format('{"kind":%s,"subject":%s}', to_json(kind), to_json(coalesce(subject, '')))
$$;

-- An order in review has its sentences as JSON, too, in which no client's text can pass for a reason.
with said as (
  select s.id, s.debit_account, part
  from settlement_transactions s, jsonb_path_query(nullif(s.phrase, '')::jsonb, 'strict $.** ? (exists (@.phrase))') part
  where s.status = 'VALIDATING'
), kinds(phrase, kind, subject) as (values
  ('risk_rule', 'fraud_rule', 'rule'), ('beneficiary_refused', 'beneficiary_refused', 'id'),
  ('refund_takes_reserve', 'merchant_reserve', null), ('beyond_daily_sum', 'daily_limit', 'whose'),
  ('other_beneficiary', 'beneficiary_changed', 'whose'), ('replay_after_compliance', 'repeats_refused', 'id'),
  ('own_second_person', 'participant_limit', 'participant'), ('then_own_second_person', 'participant_limit', 'participant'),
  ('after_recall', 'possible_duplicate', 'id'), ('replay_of_accepted', 'possible_duplicate', 'id'),
  ('equal_payout_since', 'possible_duplicate', 'id'), ('paid_before_restore', 'possible_duplicate', null),
  ('earlier_payout_may_be_paid', 'possible_duplicate', 'slice'), ('earlier_was_dismissed', 'possible_duplicate', 'slice'),
  ('earlier_not_released', 'possible_duplicate', 'slice'), ('account_has_returned', 'possible_duplicate', 'slice'),
  ('refill_proposed', 'treasury_transfer', null), ('own_daily_sum', 'treasury_transfer', null),
  ('own_ends_break', 'treasury_transfer', null), ('number_not_approved', 'treasury_transfer', null),
  ('return_from_suspense', 'return_from_suspense', null), ('a_bank_shows_it', 'maybe_paid_before_restore', null),
  ('leg_after_restore', 'maybe_paid_before_restore', null), ('may_have_left_before_restore', 'maybe_paid_before_restore', null),
  ('awaits_statements', 'awaits_statement', null), ('until_hold_ends', 'awaits_statement', null)
), found as (
  select id, kind, case kind when 'merchant_reserve' then type_id('acc', debit_account) else part ->> subject end as subject
  from said join kinds on phrase = part ->> 'phrase'
  union
  select id, m.* from settlement_transactions, pg_temp.matches_in(waiting_detail) m where status = 'VALIDATING'
), complete as (
  table found
  union all
  -- Two kinds need no approver of the institution. They must not stand alone where the order had a further reason.
  select s.id, 'unspecified', null from settlement_transactions s
  where status = 'VALIDATING' and s.phrase !~ '^\{"phrase":"(own_second_person|awaits_statements|until_hold_ends)"'
    and not exists (select from found where id = s.id and kind not in ('participant_limit', 'awaits_statement'))
)
update settlement_transactions s set reasons = converted.reasons
from (select id, '[' || string_agg(pg_temp.reason(kind, subject), ',' order by kind = 'participant_limit', kind, subject) || ']' as reasons
      from complete group by id) converted
where s.id = converted.id and s.status = 'VALIDATING';

-- Any other order gets the plain reason of its group. Its next turn finds the exact one.
update settlement_transactions
set reasons = '[' || case when waiting = 'bank' then pg_temp.reason('bank_unavailable', connector)
                          when waiting = 'liquidity' then pg_temp.reason('awaits_funds', type_id('acc', debit_account))
                          when phrase ~ '^\{"phrase":"(released_by|statements_have_come)"' or waiting_detail like 'released by %'
                            then pg_temp.reason('next_turn', '')
                          else pg_temp.reason('window_closed', method::text) end || ']'
where status in ('PENDING', 'FUNDS_LOCKED') and waiting <> '';

-- A request that still shows its order's sentences covers that order's reasons.
update operator_actions a set covers = s.reasons from settlement_transactions s
where a.kind = 'decide' and a.state = 'pending' and s.id = a.settlement_id and s.status = 'VALIDATING'
  and strpos(a.shown, E'\n' || s.waiting_detail || E'\nreason: ') > 0;

-- An approval matters only for the reasons that are looked for again. They stood in the line after the status.
with approved as (
  select a.id, s.debit_account, substring(a.shown from E'\nstatus VALIDATING, sent [^\n]*\n([^\n]*)\nreason: ') as sentences
  from operator_actions a join settlement_transactions s on s.id = a.settlement_id
  where a.kind = 'decide' and a.verdict = 'release' and a.state = 'approved'
    and exists (select from settlement_transactions open
                where open.status in ('PENDING', 'VALIDATING', 'FUNDS_LOCKED', 'EXECUTING', 'CONFIRMING')
                  and coalesce(open.payout, open.id) = coalesce(s.payout, s.id))
), found as (
  select id, m.* from approved, pg_temp.matches_in(sentences) m
  union
  select id, 'fraud_rule', m[1] from approved, regexp_matches(regexp_replace(sentences, '"[^"]*"', '', 'g'), '\(rule ([^ :]+): ', 'g') m
  union
  select id, kind, case kind when 'merchant_reserve' then type_id('acc', debit_account) end
  from approved join (values
    ('merchant_reserve', 'This refund can take its whole amount from the merchant''s reserve'),
    ('awaits_statement', 'it may have been paid before: it waits for a statement'),
    ('maybe_paid_before_restore', 'a restored backup has lost it, and a bank shows'),
    ('maybe_paid_before_restore', 'a restore may have lost how it ended'),
    ('maybe_paid_before_restore', 'the books were restored from a backup, and it may have left since')) known(kind, words)
    on strpos(regexp_replace(sentences, '"[^"]*"', '', 'g'), words) > 0
)
update operator_actions a set covers = converted.covers
from (select id, '[' || string_agg(pg_temp.reason(kind, subject), ',' order by kind, subject) || ']' as covers
      from found group by id) converted
where a.id = converted.id;

drop function pg_temp.matches_in, pg_temp.reason;
