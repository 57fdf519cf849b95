-- Merchants' debts, what merchants are owed, and payrolls that are not submitted yet.

drop trigger account_is_valid on accounts;
create trigger account_is_valid
  after insert or update of kind, status, bank, floor, low_threshold, high_threshold on accounts for each row
  when (new.kind not in ('nostro','vostro','wallet','treasury','fee','suspense','clearing','transit','debt',
                         'own_transit','cost','income','tax','equity')
        or new.status not in ('open','closed')
        or (new.kind in ('nostro','vostro') and new.bank = '')
        or (new.floor <> -9223372036854775808 and new.floor not between -4000000000000000000 and 4000000000000000000)
        or new.low_threshold > new.high_threshold)
  execute function refuse_row();
create unique index one_debt_per_wallet on accounts (external_id) where kind = 'debt';

create or replace view chk.balance as
  select type_id('acc', id) as account, currency::text as ccy, case when debit then balance else -balance end as balance,
         held as hold,
         case when debit or floor = -9223372036854775808 then floor
              else greatest(floor::numeric - 2 * balance::numeric, -9223372036854775808)::bigint end as floor
  from (select id, currency, balance, held, floor, kind in ('nostro','treasury','clearing','own_transit','cost','debt') as debit
        from accounts) a;

-- Earlier settlements have not recorded their reserve. Their statements show it within the sum that was kept.
alter table merchant_settlements
  add column reserve bigint not null default 0,
  add column payout_fee bigint not null default 0;
update merchant_settlements m set payout_fee = parts.fee
from (select payout, sum(fee) as fee from settlement_transactions
      where payout is not null and parent is null and caller = 'settled' group by payout) parts
where parts.payout = m.payout and parts.fee <> 0;

create table merchant_dues (
  account        uuid primary key,
  merchant       text not null,
  currency       text not null,
  amount         bigint not null,
  pays_at        timestamptz not null,
  due_since      timestamptz,
  cause          text not null,  -- why it is overdue, as a stored phrase
  needs_a_person boolean not null
);
comment on table merchant_dues is 'The next settlement of a wallet as the job merchants has last seen it, for the forecast and the alerts.';

alter table bulk_jobs
  drop constraint bulk_jobs_state_check,
  add constraint bulk_jobs_state_check
    check (state in ('CHECKING','DRAFT','CHECKED','REFUSED','APPROVED','RUNNING','PAUSED','STOPPED','DONE'));
