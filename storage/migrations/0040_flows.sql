-- Each settlement stores its flow (domain/settlements/flow.hpp). Before, the flow followed from the kind and from the
-- columns that were filled. This writes each row anew that is not an order between banks.
create type settlement_flow as enum
  ('between_banks','bank_collection','bank_payout','bank_reversal','transfer','refund','to_another_house','collection',
   'late_collection','repayment','disbursement','operator_collection','operator_payout','operator_reversal');

alter table settlement_transactions
  add column flow settlement_flow not null default 'between_banks',
  add column payer_party text,                       -- as payee_party: 'IBAN/SN08…'
  add column payer_name text not null default '',    -- of the holder of an IBAN
  add column payee_name text not null default '';

update settlement_transactions set flow = (case
    when kind in ('transfer','refund','repayment') then kind::text
    when payer_msisdn is null and payee_msisdn is null and payee_party is null then 'bank_' || kind
    when kind = 'reversal' then 'operator_reversal'
    when kind = 'payout' and own_account is null then 'operator_payout'
    when kind = 'payout' and payer_msisdn is not null then 'to_another_house'
    when kind = 'payout' then 'disbursement'
    when own_account is not null then 'collection'
    when payee_msisdn is not null then 'operator_collection'
    else 'late_collection' end)::settlement_flow
where kind <> 'settlement';

-- A break has a subject, which need not be a settlement. A notice to the hub has no id: that of its break stands for it.
alter table breaks
  add column subject_kind text not null default 'settlement',
  add column subject_id uuid;
update breaks set subject_id = coalesce(settlement_id, id),
                  subject_kind = case kind when 'notice_conflict' then 'hub_notice' else 'settlement' end;
alter table breaks alter subject_id set not null;
