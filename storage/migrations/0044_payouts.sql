-- Payouts to bank accounts, the files that carry them, and money that comes back.

alter type settlement_flow add value 'payout_slice';

alter table settlement_transactions
  add column payout          uuid,                        -- of a slice: the id of its payout's first slice
  add column payout_amount   bigint not null default 0,   -- of all slices that were cut together with it
  add column payee_address   text   not null default '',  -- street, postcode, town and country, a line each
  add column clearing_number text   not null default '',
  add column returned        bigint not null default 0,
  add column return_reason   text   not null default '';
create index slices_of_payout on settlement_transactions (payout) where payout is not null;

alter table bulk_rows add column bank text not null default '';  -- the BIC that the file gives for a bank account

alter table journal_entries drop constraint journal_entries_kind_check,
  add constraint journal_entries_kind_check check (kind in ('funding','adjustment','return'));
alter table operator_actions drop constraint operator_actions_kind_check,
  add constraint operator_actions_kind_check check (kind in ('resolve','compensate','decide','recall'));
create index approved_recalls on operator_actions (approved_at) where kind = 'recall' and state = 'approved';

-- domain/bank_files/bank_file.hpp says what the states mean.
create table bank_files (
  id           uuid primary key,
  connector    text not null,
  incoming     boolean not null,
  format       text not null,
  name         text not null,
  message_id   text not null,
  state        text not null check (state in ('written','in_doubt','delivered','withdrawn','read','quarantined')),
  sha256       text not null,
  size         bigint not null,
  payments     bigint not null,
  uploads      bigint not null,  -- that may have reached the bank
  address      text not null,    -- of the last of them
  problem      text not null,
  statement    uuid,
  created_at   timestamptz not null,
  delivered_at timestamptz,
  asked_at     timestamptz,      -- when it was written or last asked about; null: there is nothing to ask
  content      bytea             -- perhaps encrypted; null: its statement has it, or it could not be fetched
);
create unique index one_file_per_message on bank_files (message_id) where not incoming;
create unique index one_file_per_content on bank_files (connector, sha256) where incoming;
create index files_to_ask_about on bank_files (connector, asked_at) where asked_at is not null;
create index undelivered_files on bank_files (connector, id) where state in ('written','in_doubt');

-- An answer, a question or a recall, and the file of payments that it is about.
create table bank_file_links (
  about   uuid not null,
  file_id uuid not null,
  primary key (about, file_id)
);
create index links_of_file on bank_file_links (file_id);

-- The primary key is why no payment is in two files.
create table bank_file_payments (
  reference      text collate "C" primary key,
  settlement_id  uuid not null,
  file_id        uuid,  -- null: it must never go into one
  status         text not null check (status in ('filed','accepted','paid','rejected','disputed','withdrawn','lost')),
  code           text not null default '',
  words          text not null default '',
  bank_reference text not null default '',
  recall_action  uuid,  -- the last recall that was written
  recall_answer  text not null default '',
  recall_code    text not null default ''
) with (fillfactor = 70);
create index payments_of_file on bank_file_payments (file_id);

create view treasury_accounts as
  select id, bank as bic, currency, external_id as account_number, name, status, balance, held
  from accounts where kind = 'treasury';

create view payouts as
  select id, caller, owner, own_account as account_id, obligation_id as reference, payee_name as beneficiary_name,
         payee_party as beneficiary_account, to_bank as beneficiary_bank, payout_amount as amount, currency, purpose, created_at
  from settlement_transactions where payout = id;

create view payout_slices as
  select s.id, s.payout as payout_id, s.parent as follows, s.credit_account as treasury_account_id, s.connector, s.amount,
         s.currency, s.idem_key as idempotency_key, s.reference, nullif(s.bank_reference, '') as provider_ref, p.file_id,
         case when s.returned > 0 or s.compensated_by is not null then 'returned'
              when s.status = 'COMPLETED' then 'settled'
              when s.failure_code = 'cancelled' then 'cancelled'
              when s.finalized_at is not null then 'failed'
              when s.status in ('PENDING','VALIDATING') then 'pending'
              when s.unknown_since is not null then 'unknown'
              when f.state = 'delivered' or s.bank_reference <> '' then 'sent'
              else 'queued' end as status,
         s.failure_code, s.failure_detail, s.returned, s.return_reason, s.created_at, s.finalized_at
  from settlement_transactions s
  left join bank_file_payments p on p.reference = s.reference collate "C"
  left join bank_files f on f.id = p.file_id
  where s.payout is not null;

-- As cannot_replay in domain/payouts/payout.cpp.
create view payout_dead_letters as
  select id, payout as payout_id, owner, connector, amount, currency, failure_code, failure_detail, finalized_at
  from settlement_transactions s
  where status in ('FAILED','ROLLED_BACK') and payout is not null and job is null and failure_code <> 'cancelled'
    and (opened_as <> 'FAILED' or parent is not null)
    and not exists (select from settlement_transactions next where next.parent = s.id);
