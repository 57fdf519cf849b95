-- Accounts and payees are found by name, and the tables about banks say when a row has last changed.

-- Without capitals, accents and signs. An apostrophe counts both ways: "N'Guessan" is {n,guessan,nguessan}.
create function name_words(name text) returns text[] language plpgsql immutable strict parallel safe as $$
begin
  if octet_length(name) > length(name) then
    name := translate(replace(replace(name, 'Œ', 'oe'), 'œ', 'oe'), 'ƐɛƆɔƉƊɖɗƁɓŊŋ’', 'eeooddddbbnn''');
    name := regexp_replace(normalize(name, nfkd), '[\u0300-\u036f]', '', 'g');
  end if;
  if strpos(name, '''') > 0 then name := name || ' ' || replace(name, '''', ''); end if;
  return array_remove(regexp_split_to_array(lower(name collate "C"), '[ -/:-`{-~]+'), '');
end $$;
create index accounts_by_name on accounts using gin (name_words(name)) where name <> '';

-- Whom each account has paid under a name, with the newest of those payments. So it grows with the people, and not with the
-- history. A period adds its payees when it is sealed.
create table payees (
  account     uuid not null,
  payee       text not null,  -- an account at a bank, or a phone number
  name        text not null,
  settlement  uuid not null,
  primary key (account, payee, name)
) with (fillfactor = 70);

create function payees_between(after_id uuid, last_id uuid) returns setof payees language sql stable as $$
  select distinct on (1, 2, 3) * from (
    select coalesce(own_account, debit_account) as account,
           coalesce(payee_party || ' ' || to_bank, '+' || payee_msisdn, to_bank) collate "default" as payee,
           left(case when payee_name <> '' then payee_name when metadata like '{"bulk_row":%' then metadata::json ->> 'name' end, 140) as name, id
    from settlement_transactions where id > after_id and id <= last_id and (payout is not null or job is not null) offset 0) named
  where name <> '' and account is not null and payee is not null order by 1, 2, 3, id desc
$$;
insert into payees select * from payees_between('00000000-0000-0000-0000-000000000000', 'ffffffff-ffff-ffff-ffff-ffffffffffff');
create index payees_by_name on payees using gin (name_words(name));

-- For the beneficiaries of an account.
create index payouts_of_account on settlement_transactions (own_account, id) where payout is not null and job is null;

alter table bank_connector_secrets add column updated_at timestamptz not null default now();
create trigger keep_updated_at before update on bank_connector_secrets for each row execute function set_updated_at();
alter table bank_statements_raw add column updated_at timestamptz not null default now();
create trigger keep_updated_at before update on bank_statements_raw for each row execute function set_updated_at();

create or replace view treasury_accounts as
  select id, bank as bic, currency, external_id as account_number, name, status, balance, held,
         greatest(created_at, (select max(at) from events where subject = a.id),
                  (select max(at) from ledger_entries where account_id = a.id and version = a.version)) as updated_at
  from accounts a where kind = 'treasury';

create or replace view payout_slices as
  select s.id, s.payout as payout_id, s.parent as follows, s.credit_account as treasury_account_id, s.connector, s.amount,
         s.currency, s.idem_key as idempotency_key, s.reference, nullif(s.bank_reference, '') as provider_ref, p.file_id,
         case when s.returned = s.amount or s.compensated_by is not null then 'returned'
              when s.returned > 0 then 'partly_returned'
              when s.status = 'COMPLETED' then 'settled'
              when s.failure_code = 'cancelled' then 'cancelled'
              when s.finalized_at is not null then 'failed'
              when s.status in ('PENDING','VALIDATING') then 'pending'
              when s.unknown_since is not null then 'unknown'
              when f.state = 'delivered' or s.bank_reference <> '' then 'sent'
              else 'queued' end as status,
         s.failure_code, s.failure_detail, s.returned, s.return_reason, s.created_at, s.finalized_at,
         greatest(s.created_at, f.delivered_at, (select max(at) from events where subject = s.id)) as updated_at
  from settlement_transactions s
  left join bank_file_payments p on p.reference = s.reference collate "C"
  left join bank_files f on f.id = p.file_id
  where s.payout is not null;

create function refuse_slice() returns trigger language plpgsql as $$ begin
  raise exception 'payout_slices can only be read'
    using hint = 'Order the payout with POST /api/v1/payouts, so that it is screened and its money is held.';
end $$;
create trigger read_only instead of insert or update or delete on payout_slices for each row execute function refuse_slice();
