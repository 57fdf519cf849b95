-- A credit with the reference of an unpaid payment is its early return. What people have booked for one becomes a fact, so
-- that the payer does not get it again when the payment is booked late.
insert into payment_facts (settlement_id, kind, channel, amount, code, journal_id, account_id, at)
  select s.id, 'set_aside', 'people', b.posting, b.kind, j.id, coalesce(given.account_id, chosen.id), j.at
  from breaks b
  join settlement_transactions s on s.id = b.settlement_id and s.credit_account = b.account_id
  join journal_entries j on j.caller = 'settled' and j.idem_key = b.item || ' of ' || type_id('brk', b.id)
  left join journal_entries given on given.caller = 'settled' and given.idem_key = 'owner of ' || type_id('brk', b.id)
  left join lateral (select a.id from records r join accounts a on type_id('acc', a.id) = r.value::json ->> 'book_to'
                     where r.kind = 'break_closing' and r.name = type_id('brk', b.id) and r.state = 'in_force'
                     order by r.version desc limit 1) chosen on true
  where b.kind = 'unknown_to_us' and b.state = 'closed' and b.posting > 0;
