alter table settlement_transactions
  -- When the rail first said that it has the payment. After that, its "not found" proves nothing.
  add column accepted_at timestamptz,
  -- The client meant it as one of several payments for its obligation. Null: an older row, which cannot tell.
  add column allow_repeat boolean;

update settlement_transactions s set accepted_at = said.at
from (select settlement_id, min(ended_at) as at from settlement_attempts
      where outcome = 'accepted'
        and settlement_id in (select id from settlement_transactions
                              where status in ('FUNDS_LOCKED','EXECUTING','CONFIRMING'))
      group by settlement_id) said
where s.id = said.settlement_id;
