-- A tax on fees, merchants' settlements, and their own files of payments. Nothing that is stored changes.
alter table settlement_transactions
  add column tax bigint not null default 0,  -- a part of the fee
  add column tax_account uuid;

create or replace function posting_of(s settlement_transactions, account uuid) returns bigint language sql immutable as $$
  select case account
    when s.debit_account then s.amount + case when s.payee_pays_fee then 0 else s.fee end
    when s.credit_account then case when s.payee_pays_fee then s.fee else 0 end - s.amount
    when s.fee_account then s.tax - s.fee
    when s.tax_account then -s.tax
  end
$$;
create or replace view settlement_postings as
  select s.id as settlement_id, a.id as account_id, posting_of(s, a.id) as amount
  from settlement_transactions s, lateral (values (s.debit_account), (s.credit_account), (s.fee_account), (s.tax_account)) a(id)
  where a.id is not null and posting_of(s, a.id) <> 0;

-- Each covers the entries of its wallet after one version, up to another. It is written with its payout.
create table merchant_settlements (
  payout         uuid primary key,
  account        uuid not null,
  number         bigint not null,
  merchant       text not null,
  after_version  bigint not null,
  last_version   bigint not null check (last_version >= after_version),
  currency       text not null,
  collections    bigint not null,
  gross          bigint not null,
  refunds        bigint not null,
  fee            bigint not null,  -- without the tax
  tax            bigint not null,
  other          bigint not null,
  closing        bigint not null,
  amount         bigint not null,
  carries        uuid[] not null,  -- slices of earlier payouts whose money it pays again
  at             timestamptz not null,
  unique (account, number)
);
create index settlements_of_merchant on merchant_settlements (merchant, payout);

alter table bulk_jobs add column uploaded_for text not null default '';  -- the participant of its client; empty: the house
create index files_of_participant on bulk_jobs (uploaded_for, id) where uploaded_for <> '';
