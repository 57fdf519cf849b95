-- The schema that all migrations produce on PostgreSQL 15, without partitions and without the views of
-- storage/views. Do not edit it: tests/storage/migrate_test.cpp says how it is generated.

CREATE SCHEMA chk;

CREATE TYPE public.settlement_flow AS ENUM (
    'between_banks',
    'bank_collection',
    'bank_payout',
    'bank_reversal',
    'transfer',
    'refund',
    'to_another_house',
    'collection',
    'late_collection',
    'repayment',
    'disbursement',
    'operator_collection',
    'operator_payout',
    'operator_reversal',
    'payout_slice',
    'refund_collection',
    'refund_payout',
    'refund_reversal',
    'own_transfer',
    'own_outside',
    'from_another_house',
    'not_credited'
);

CREATE TYPE public.settlement_kind AS ENUM (
    'settlement',
    'transfer',
    'refund',
    'collection',
    'payout',
    'reversal',
    'repayment',
    'own_transfer'
);

CREATE TYPE public.settlement_method AS ENUM (
    'SWIFT',
    'SEPA',
    'LOCAL_ACH',
    'MOCK'
);

CREATE TYPE public.settlement_priority AS ENUM (
    'NORMAL',
    'HIGH',
    'URGENT'
);

CREATE TYPE public.settlement_status AS ENUM (
    'PENDING',
    'VALIDATING',
    'FUNDS_LOCKED',
    'EXECUTING',
    'CONFIRMING',
    'COMPLETED',
    'FAILED',
    'ROLLED_BACK',
    'none'
);

CREATE TYPE public.settlement_waiting AS ENUM (
    '',
    'window',
    'liquidity',
    'compliance',
    'bank'
);

CREATE PROCEDURE public.attach_partitions(IN suffix text, IN begins timestamp with time zone, IN ends timestamp with time zone)
    LANGUAGE plpgsql
    AS $$
declare
  t record;
begin
  for t in table partitioned_tables loop
    execute format('alter table %I attach partition %I for values from (%s) to (%s)',
                   t.name, t.name || '_' || suffix, partition_bound(t.key, begins), partition_bound(t.key, ends));
  end loop;
  insert into history_partitions values (suffix, begins, ends);
end $$;

CREATE FUNCTION public.bank_is_a_bic() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$
begin
  if new.bank <> '' and new.bank !~ '^([A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?|[A-Z0-9]{2,8}-[A-Z]{2})$' then
    raise exception 'accounts.bank: % is no BIC', new.bank using errcode = '23514';
  end if;
  return new;
end $_$;

CREATE PROCEDURE public.begin_partitions_after(IN moment timestamp with time zone)
    LANGUAGE plpgsql
    SET "TimeZone" TO 'UTC'
    AS $_$
declare
  last history_partitions;
  t record;
  newest timestamptz;
begin
  delete from history_partitions where ends = 'infinity' returning * into strict last;
  for t in select *, name || '_' || last.suffix as part from partitioned_tables loop
    execute format('alter table %I detach partition %I', t.name, t.part);
    execute format(case t.key when 'at' then 'select max(at) from %I' else 'select time_of_id(%2$I) from %1$I order by %2$I desc limit 1' end,
                   t.part, t.key) into newest;
    moment := greatest(moment, last.begins, newest);
  end loop;
  moment := date_trunc('month', moment) + interval '1 month';
  call attach_partitions(last.suffix, last.begins, moment);
  call create_partitions(to_char(moment, 'YYYY_MM'), last.suffix);
  call attach_partitions(to_char(moment, 'YYYY_MM'), moment, 'infinity');
end $_$;

CREATE PROCEDURE public.create_partitions(IN suffix text, IN model text)
    LANGUAGE plpgsql
    AS $$
declare
  t text;
begin
  for t in select name from partitioned_tables loop
    execute format('create table %I (like %I including all)', t || '_' || suffix, t || '_' || model);
  end loop;
end $$;

CREATE FUNCTION public.entry_of(account uuid, journal uuid, posted timestamp with time zone) RETURNS bigint
    LANGUAGE sql STABLE
    AS $$
  select e.version
  from (select version_before(id, version, posted) as low, version_before(id, version, posted + '1 us') as high from accounts where id = account offset 0) near,
       lateral (select * from ledger_entries where account_id = account and version between low - 100 and high + 100 offset 0) e
  where e.journal_id = journal $$;

CREATE FUNCTION public.event_text(seq bigint, at timestamp with time zone, kind text, subject uuid, payload text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  select seq || '|' || (extract(epoch from at) * 1000000)::bigint || '|' || kind || '|' || subject || '|' || payload
$$;

CREATE FUNCTION public.first_id_at(moment timestamp with time zone) RETURNS uuid
    LANGUAGE sql IMMUTABLE
    AS $$ select rpad(lpad(to_hex((extract(epoch from moment) * 1000)::bigint), 12, '0'), 32, '0')::uuid $$;

CREATE FUNCTION public.forget_day_sums() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
  begin delete from day_sums; delete from treasury_movements; return null; end $$;

CREATE FUNCTION public.guard_new_settlements() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  insert into settlement_keys select id, idem_key, caller from added order by idem_key;
  -- A refund may have been decided just before its payment was archived.
  if exists (select from archives) then
    if exists (select from added a where parent is not null
                 and not exists (select from settlement_transactions where id = a.parent offset 0)) then
      raise exception 'the parent of a new settlement is archived' using errcode = '23503';
    end if;
  end if;
  return null;
end $$;

CREATE FUNCTION public.letters_of(reference text) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  select regexp_replace(lower(reference collate "C"), '[^a-z0-9]', '', 'g')
$$;

CREATE FUNCTION public.lower(public.settlement_status) RETURNS text
    LANGUAGE sql STABLE STRICT
    AS $_$select lower($1::text)$_$;

CREATE FUNCTION public.must_change(changed bigint, wanted bigint, what text) RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
  if changed <> wanted then
    raise exception '%: % rows of %', what, changed, wanted using errcode = 'ST001';
  end if;
end $$;

CREATE FUNCTION public.name_words(name text) RETURNS text[]
    LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
begin
  if octet_length(name) > length(name) then
    name := translate(replace(replace(name, 'Œ', 'oe'), 'œ', 'oe'), 'ƐɛƆɔƉƊɖɗƁɓŊŋ’', 'eeooddddbbnn''');
    name := regexp_replace(normalize(name, nfkd), '[\u0300-\u036f]', '', 'g');
  end if;
  if strpos(name, '''') > 0 then name := name || ' ' || replace(name, '''', ''); end if;
  return array_remove(regexp_split_to_array(lower(name collate "C"), '[ -/:-`{-~]+'), '');
end $$;

CREATE FUNCTION public.partition_bound(key text, moment timestamp with time zone) RETURNS text
    LANGUAGE sql STABLE
    AS $$
  select case when moment = '-infinity' then 'minvalue' when moment = 'infinity' then 'maxvalue'
              when key = 'at' then quote_literal(moment) else quote_literal(first_id_at(moment)) end $$;

CREATE TABLE public.payees (
    account uuid NOT NULL,
    payee text NOT NULL,
    name text NOT NULL,
    settlement uuid NOT NULL
)
WITH (fillfactor='70');

COMMENT ON TABLE public.payees IS 'The newest payment of an account to a payee under one name.';

CREATE FUNCTION public.payees_between(after_id uuid, last_id uuid) RETURNS SETOF public.payees
    LANGUAGE sql STABLE
    AS $$
  select distinct on (1, 2, 3) * from (
    select coalesce(own_account, debit_account) as account,
           coalesce(payee_party || ' ' || to_bank, '+' || payee_msisdn, to_bank) collate "default" as payee,
           left(case when payee_name <> '' then payee_name when metadata like '{"bulk_row":%' then metadata::json ->> 'name' end, 140) as name, id
    from settlement_transactions where id > after_id and id <= last_id and (payout is not null or job is not null) offset 0) named
  where name <> '' and account is not null and payee is not null order by 1, 2, 3, id desc
$$;

CREATE TABLE public.settlement_transactions (
    id uuid NOT NULL,
    caller text NOT NULL,
    idem_key text NOT NULL COLLATE pg_catalog."C",
    request_digest bytea NOT NULL,
    obligation_id text NOT NULL,
    from_bank text NOT NULL,
    to_bank text NOT NULL,
    amount bigint NOT NULL,
    currency character(3) NOT NULL,
    settlement_date date NOT NULL,
    priority public.settlement_priority NOT NULL,
    method public.settlement_method NOT NULL,
    metadata text DEFAULT ''::text NOT NULL,
    status public.settlement_status NOT NULL,
    debit_account uuid NOT NULL,
    credit_account uuid NOT NULL,
    connector text DEFAULT ''::text NOT NULL,
    reference text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    bank_reference text DEFAULT ''::text NOT NULL,
    last_outcome text DEFAULT ''::text NOT NULL,
    failure_code text DEFAULT ''::text NOT NULL,
    failure_detail text DEFAULT ''::text NOT NULL,
    trace_id text DEFAULT ''::text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    locked_at timestamp with time zone,
    sent_at timestamp with time zone,
    last_sent_at timestamp with time zone,
    confirmed_at timestamp with time zone,
    finalized_at timestamp with time zone,
    unknown_since timestamp with time zone,
    opened_as public.settlement_status DEFAULT 'EXECUTING'::public.settlement_status NOT NULL,
    opened_note text DEFAULT ''::text NOT NULL,
    waiting public.settlement_waiting DEFAULT ''::public.settlement_waiting NOT NULL,
    waiting_detail text DEFAULT ''::text NOT NULL,
    queue_if_short boolean DEFAULT false NOT NULL,
    value_date date,
    release_at timestamp with time zone,
    next_cut_off timestamp with time zone,
    compensated_by uuid,
    purpose text DEFAULT ''::text NOT NULL,
    kind public.settlement_kind DEFAULT 'settlement'::public.settlement_kind NOT NULL,
    parent uuid,
    fee bigint DEFAULT 0 NOT NULL,
    payee_pays_fee boolean DEFAULT false NOT NULL,
    fee_account uuid,
    refunded bigint DEFAULT 0 NOT NULL,
    phrase text DEFAULT ''::text NOT NULL,
    payer_msisdn bigint,
    payee_msisdn bigint,
    named_operator boolean DEFAULT false NOT NULL,
    tried text DEFAULT ''::text NOT NULL,
    own_account uuid,
    job uuid,
    owner text DEFAULT ''::text NOT NULL,
    payee_owner text DEFAULT ''::text NOT NULL,
    decline text DEFAULT ''::text NOT NULL,
    accepted_at timestamp with time zone,
    allow_repeat boolean,
    payee_party text,
    flow public.settlement_flow DEFAULT 'between_banks'::public.settlement_flow NOT NULL,
    payer_party text,
    payer_name text DEFAULT ''::text NOT NULL,
    payee_name text DEFAULT ''::text NOT NULL,
    payout uuid,
    payout_amount bigint DEFAULT 0 NOT NULL,
    payee_address text DEFAULT ''::text NOT NULL,
    clearing_number text DEFAULT ''::text NOT NULL,
    returned bigint DEFAULT 0 NOT NULL,
    return_reason text DEFAULT ''::text NOT NULL,
    first_try uuid,
    repeats uuid,
    stopped text DEFAULT ''::text NOT NULL,
    tax bigint DEFAULT 0 NOT NULL,
    tax_account uuid,
    reasons text DEFAULT ''::text NOT NULL,
    payer_provider text DEFAULT ''::text NOT NULL,
    payee_provider text DEFAULT ''::text NOT NULL,
    provider_reference text DEFAULT ''::text NOT NULL,
    CONSTRAINT refunded_once CHECK (((refunded >= 0) AND (refunded <= amount))),
    CONSTRAINT settlement_transactions_amount_check CHECK ((amount > 0))
)
PARTITION BY RANGE (id);

COMMENT ON TABLE public.settlement_transactions IS 'A payment of any kind with its parties, accounts, state and the reasons why it waits.';

COMMENT ON COLUMN public.settlement_transactions.payer_provider IS 'The provider of the payer''s mobile wallet, if the order names one.';

COMMENT ON COLUMN public.settlement_transactions.payee_provider IS 'The provider of the payee''s mobile wallet, if the order names one.';

COMMENT ON COLUMN public.settlement_transactions.provider_reference IS 'Behind an aggregator, the provider''s own id of the payment.';

CREATE FUNCTION public.posting_of(s public.settlement_transactions, account uuid) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
  select case account
    when s.debit_account then s.amount + case when s.payee_pays_fee then 0 else s.fee end
    when s.credit_account then case when s.payee_pays_fee then s.fee else 0 end - s.amount
    when s.fee_account then s.tax - s.fee
    when s.tax_account then -s.tax
  end
$$;

CREATE FUNCTION public.refuse_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  raise exception '% is append-only', tg_table_name using errcode = '55000';
end $$;

CREATE FUNCTION public.refuse_other_notice() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  if tg_op = 'UPDATE' and (old.verdict = 'unverified' or new.verdict = old.verdict)
     and to_jsonb(new) - '{verdict,why,evidence}'::text[] = to_jsonb(old) - '{verdict,why,evidence}'::text[] then
    return new;
  end if;
  raise exception '% is append-only', tg_table_name using errcode = '55000';
end $$;

CREATE FUNCTION public.refuse_row() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
begin
  raise exception 'row % of % violates "%"', new.id, tg_table_name, tg_name using errcode = '23514';
end $$;

CREATE FUNCTION public.refuse_slice() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ begin
  raise exception 'payout_slices can only be read'
    using hint = 'Order the payout with POST /api/v1/payouts, so that it is screened and its money is held.';
end $$;

CREATE FUNCTION public.search_term(field integer, value text) RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $$select (field << 21) | (hashtext(value) & 2097151)$$;

CREATE FUNCTION public.set_updated_at() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ begin new.updated_at = now(); return new; end $$;

CREATE FUNCTION public.spellings(bic text) RETURNS text[]
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  select case when length(bic) = 11 and right(bic, 3) = 'XXX' then array[bic, left(bic, 8)]
              when length(bic) = 8 then array[bic, bic || 'XXX']
              else array[bic] end
$$;

CREATE FUNCTION public.time_of_id(id uuid) RETURNS timestamp with time zone
    LANGUAGE sql IMMUTABLE
    AS $$ select to_timestamp(('x' || left(replace(id::text, '-', ''), 12))::bit(48)::bigint / 1000.0) $$;

CREATE FUNCTION public.type_id(prefix text, id uuid) RETURNS text
    LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
declare
  digits constant text := '0123456789abcdefghjkmnpqrstvwxyz';
  hex constant text := replace(id::text, '-', '');
  v int := ('x000000' || left(hex, 2))::bit(32)::int;
  result text := prefix || '_' || substr(digits, (v >> 5) + 1, 1) || substr(digits, (v & 31) + 1, 1);
begin
  for i in 0..5 loop
    v := ('x000' || substr(hex, 3 + 5 * i, 5))::bit(32)::int;
    result := result || substr(digits, (v >> 15) + 1, 1) || substr(digits, (v >> 10 & 31) + 1, 1)
                     || substr(digits, (v >> 5 & 31) + 1, 1) || substr(digits, (v & 31) + 1, 1);
  end loop;
  return result;
end $$;

CREATE FUNCTION public.uuid_of_id(id text) RETURNS uuid
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $_$
  select (lpad(to_hex(substr(bits, 3, 64)::bit(64)::bigint), 16, '0') || lpad(to_hex(substr(bits, 67)::bit(64)::bigint), 16, '0'))::uuid
  from (select string_agg((strpos('0123456789abcdefghjkmnpqrstvwxyz', digit) - 1)::bit(5)::text, '' order by place)
        from regexp_split_to_table(substring(id from '^[a-z]+_([0-9a-z]{26})$'), '') with ordinality digits(digit, place)) whole(bits)
$_$;

CREATE FUNCTION public.version_before(account uuid, day date) RETURNS bigint
    LANGUAGE plpgsql STABLE
    SET enable_sort TO 'off'
    AS $$
declare
  low bigint := 0;
  high bigint := (select version from accounts where id = account);
  middle bigint;
begin
  while low < high loop
    middle := (low + high + 1) / 2;
    if (select at from ledger_entries where account_id = account and version >= middle order by version limit 1)
       < day::timestamp at time zone 'UTC' then
      low := middle;
    else
      high := middle - 1;
    end if;
  end loop;
  return low;
end $$;

CREATE FUNCTION public.version_before(account uuid, newest bigint, moment timestamp with time zone) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$
declare
  low bigint := 0;
  high bigint := newest;
  tried bigint := newest;
begin
  while low < high loop
    if exists (select from ledger_entries where account_id = account and version = tried and at >= moment) then
      high := tried - 1;
    else
      low := tried;
    end if;
    tried := case low when 0 then 1 else (low + high + 1) / 2 end;
  end loop;
  return low;
end $$;

CREATE TABLE public.accounts (
    id uuid NOT NULL,
    kind text NOT NULL,
    bank text DEFAULT ''::text NOT NULL,
    currency character(3) NOT NULL,
    name text DEFAULT ''::text NOT NULL,
    status text DEFAULT 'open'::text NOT NULL,
    is_default boolean DEFAULT false NOT NULL,
    balance bigint DEFAULT 0 NOT NULL,
    held bigint DEFAULT 0 NOT NULL,
    floor bigint DEFAULT 0 NOT NULL,
    version bigint DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    low_threshold bigint,
    high_threshold bigint,
    msisdn bigint,
    tier smallint DEFAULT 0 NOT NULL,
    owner text DEFAULT ''::text NOT NULL,
    external_id text DEFAULT ''::text NOT NULL,
    turnover_day date,
    sent_in_day bigint,
    sent_in_month bigint,
    received_in_month bigint,
    CONSTRAINT accounts_held_check CHECK ((held >= 0)),
    CONSTRAINT available_not_negative CHECK (((floor = '-9223372036854775808'::bigint) OR ((balance >= floor) AND (held <= (balance - floor))))),
    CONSTRAINT balance_in_range CHECK ((abs(balance) <= '4000000000000000000'::bigint))
)
WITH (fillfactor='70');

COMMENT ON TABLE public.accounts IS 'An account of the ledger with its balance, the sum of its holds and its lowest allowed balance.';

CREATE TABLE public.events (
    stream smallint NOT NULL,
    seq bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    kind text NOT NULL,
    subject uuid NOT NULL,
    payload text NOT NULL,
    hash bytea NOT NULL,
    epoch bigint NOT NULL
)
PARTITION BY RANGE (at);

COMMENT ON TABLE public.events IS 'An event of the hash-chained log, which is the timeline, the audit trail and the source of webhooks.';

CREATE VIEW public.settled_on_us AS
 SELECT s.id
   FROM ((public.settlement_transactions s
     JOIN public.accounts d ON ((d.id = s.debit_account)))
     JOIN public.accounts c ON ((c.id = s.credit_account)))
  WHERE (((d.kind <> ALL (ARRAY['nostro'::text, 'treasury'::text, 'clearing'::text])) AND (c.kind <> ALL (ARRAY['nostro'::text, 'treasury'::text, 'clearing'::text]))) OR (s.connector = 'house'::text));

CREATE TABLE public.settlement_attempts (
    settlement_id uuid NOT NULL,
    n integer NOT NULL,
    kind text NOT NULL,
    outcome text NOT NULL,
    code text DEFAULT ''::text NOT NULL,
    detail text DEFAULT ''::text NOT NULL,
    started_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone NOT NULL,
    proof text DEFAULT ''::text NOT NULL,
    epoch bigint NOT NULL,
    CONSTRAINT settlement_attempts_kind_check CHECK ((kind = ANY (ARRAY['SEND'::text, 'INQUIRY'::text])))
)
PARTITION BY RANGE (settlement_id);

COMMENT ON TABLE public.settlement_attempts IS 'An inquiry or a send of a payment, unless it is a first send that succeeded at once.';

CREATE VIEW public.settlement_told AS
 SELECT e.subject AS settlement_id,
    e.stream,
    e.seq,
    e.at,
    e.epoch,
    string_to_array(replace("substring"(e.payload, '"steps":\[([^]]*)\]'::text), '"'::text, ''::text), ','::text) AS steps,
    "substring"(e.payload, '"sent":"([a-z_]+)"'::text) AS sent,
    "substring"(e.payload, '"asked":"([a-z_]+)"'::text) AS asked,
    ("substring"(e.payload, '"took_us":([0-9]{1,15})'::text))::bigint AS took_us,
    "substring"(e.payload, '"proof":"((?:[^"\\]|\\.)*)"'::text) AS proof
   FROM public.events e
  WHERE ((e.kind ~~ 'settlement.%'::text) OR (e.kind = 'settlement->waiting'::text));

CREATE VIEW chk.attempt AS
 WITH told AS (
         SELECT settlement_told.settlement_id,
            settlement_told.stream,
            settlement_told.seq,
            settlement_told.at,
            settlement_told.epoch,
            settlement_told.steps,
            settlement_told.sent,
            settlement_told.asked,
            settlement_told.took_us,
            settlement_told.proof,
            ('EXECUTING'::text = ANY (settlement_told.steps)) AS intends,
            lag(('EXECUTING'::text = ANY (settlement_told.steps))) OVER life AS intended,
            count(settlement_told.sent) OVER life AS sent_so_far,
            lag(settlement_told.sent) OVER life AS sent_before,
            lead(settlement_told.sent) OVER life AS sent_next,
            lead(settlement_told.at) OVER life AS at_next,
            count(settlement_told.asked) OVER life AS asked_so_far,
            count(*) FILTER (WHERE ('EXECUTING'::text = ANY (settlement_told.steps))) OVER (life ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS intents_before,
            count(settlement_told.sent) OVER (life ROWS BETWEEN UNBOUNDED PRECEDING AND 1 FOLLOWING) AS sent_until_next
           FROM public.settlement_told
          WHERE ((settlement_told.steps IS NOT NULL) OR (settlement_told.sent IS NOT NULL) OR (settlement_told.asked IS NOT NULL))
          WINDOW life AS (PARTITION BY settlement_told.settlement_id ORDER BY settlement_told.stream, settlement_told.seq)
        ), proved AS (
         SELECT told.settlement_id,
            told.stream,
            told.seq,
            told.at,
            told.epoch,
            told.steps,
            told.sent,
            told.asked,
            told.took_us,
            told.proof,
            told.intends,
            told.intended,
            told.sent_so_far,
            told.sent_before,
            told.sent_next,
            told.at_next,
            told.asked_so_far,
            told.intents_before,
            told.sent_until_next,
            max(told.proof) OVER (PARTITION BY told.settlement_id, told.intents_before) AS proof_since_last_send
           FROM told
        ), acts AS (
         SELECT told.settlement_id,
            told.stream,
            told.seq,
            1 AS part,
            'INQUIRY'::text AS kind,
            told.asked AS outcome,
            (told.at - ((told.took_us)::double precision * '00:00:00.000001'::interval)) AS t0,
            told.at AS t1,
            told.epoch,
            NULL::text AS proof,
            told.asked_so_far AS nth
           FROM told
          WHERE (told.asked IS NOT NULL)
        UNION ALL
         SELECT proved.settlement_id,
            proved.stream,
            proved.seq,
            2,
            'SEND'::text,
                CASE
                    WHEN (proved.at_next IS NOT NULL) THEN COALESCE(proved.sent_next, 'unknown'::text)
                    ELSE NULL::text
                END AS "case",
            proved.at,
            proved.at_next,
            proved.epoch,
            COALESCE(proved.proof_since_last_send,
                CASE
                    WHEN (proved.sent_before = 'not_sent'::text) THEN 'nothing left: the send before is not_sent'::text
                    ELSE NULL::text
                END) AS "coalesce",
                CASE
                    WHEN (proved.sent_next IS NOT NULL) THEN proved.sent_until_next
                    ELSE NULL::bigint
                END AS "case"
           FROM proved
          WHERE proved.intends
        UNION ALL
         SELECT told.settlement_id,
            told.stream,
            told.seq,
            0,
            'SEND'::text,
            told.sent,
            (told.at - ((told.took_us)::double precision * '00:00:00.000001'::interval)),
            told.at,
            told.epoch,
            NULL::text,
            told.sent_so_far
           FROM told
          WHERE ((told.sent IS NOT NULL) AND (told.intended IS NOT TRUE))
        ), recorded AS (
         SELECT settlement_attempts.settlement_id,
            settlement_attempts.kind,
            settlement_attempts.started_at,
            settlement_attempts.ended_at,
            row_number() OVER (PARTITION BY settlement_attempts.settlement_id, settlement_attempts.kind ORDER BY settlement_attempts.n) AS nth
           FROM public.settlement_attempts
        )
 SELECT s.reference AS e2e,
    (row_number() OVER (PARTITION BY a.settlement_id ORDER BY a.stream, a.seq, a.part))::integer AS n,
    a.kind,
    a.outcome,
    COALESCE(r.started_at, a.t0) AS t0,
    COALESCE(r.ended_at, a.t1) AS t1,
    a.epoch,
    a.proof
   FROM ((acts a
     JOIN public.settlement_transactions s ON ((s.id = a.settlement_id)))
     LEFT JOIN recorded r ON (((r.settlement_id = a.settlement_id) AND (r.kind = a.kind) AND (r.nth = a.nth))))
  WHERE (NOT (a.settlement_id IN ( SELECT settled_on_us.id
           FROM public.settled_on_us)));

CREATE VIEW chk.balance AS
 SELECT public.type_id('acc'::text, a.id) AS account,
    (a.currency)::text AS ccy,
        CASE
            WHEN a.debit THEN a.balance
            ELSE (- a.balance)
        END AS balance,
    a.held AS hold,
        CASE
            WHEN (a.debit OR (a.floor = '-9223372036854775808'::bigint)) THEN a.floor
            ELSE (GREATEST(((a.floor)::numeric - ((2)::numeric * (a.balance)::numeric)), ('-9223372036854775808'::bigint)::numeric))::bigint
        END AS floor
   FROM ( SELECT accounts.id,
            accounts.currency,
            accounts.balance,
            accounts.held,
            accounts.floor,
            (accounts.kind = ANY (ARRAY['nostro'::text, 'treasury'::text, 'clearing'::text, 'own_transit'::text, 'cost'::text, 'debt'::text])) AS debit
           FROM public.accounts) a;

CREATE TABLE public.breaks (
    id uuid NOT NULL,
    kind text NOT NULL,
    settlement_id uuid,
    reference text DEFAULT ''::text NOT NULL,
    connector text DEFAULT ''::text NOT NULL,
    bank text DEFAULT ''::text NOT NULL,
    currency character(3),
    amount bigint,
    detail text DEFAULT ''::text NOT NULL,
    state text DEFAULT 'open'::text NOT NULL,
    opened_at timestamp with time zone DEFAULT now() NOT NULL,
    closed_at timestamp with time zone,
    closed_by text DEFAULT ''::text NOT NULL,
    close_reason text DEFAULT ''::text NOT NULL,
    subject_kind text DEFAULT 'settlement'::text NOT NULL,
    subject_id uuid NOT NULL,
    account_id uuid,
    item text DEFAULT ''::text NOT NULL,
    posting bigint DEFAULT 0 NOT NULL,
    book_to uuid,
    booking text DEFAULT ''::text NOT NULL,
    in_suspense bigint DEFAULT 0 NOT NULL,
    cleared_at timestamp with time zone,
    item_kind text DEFAULT ''::text NOT NULL,
    item_id bigint,
    CONSTRAINT breaks_state_check CHECK ((state = ANY (ARRAY['open'::text, 'closed'::text]))),
    CONSTRAINT closed_with_a_time CHECK (((state = 'closed'::text) = (closed_at IS NOT NULL)))
);

COMMENT ON TABLE public.breaks IS 'A difference between the books and a bank, which stays open until people or a later fact close it.';

CREATE VIEW chk.brk AS
 SELECT public.type_id('brk'::text, breaks.id) AS id,
    breaks.kind,
    public.type_id('set'::text, breaks.settlement_id) AS settlement,
    breaks.reference AS e2e,
    COALESCE(NULLIF(breaks.connector, ''::text), breaks.bank) AS bank,
    (breaks.currency)::text AS ccy,
    breaks.amount,
    (breaks.state = 'open'::text) AS open
   FROM public.breaks;

CREATE TABLE public.bank_connectors_registry (
    name text NOT NULL,
    type text NOT NULL,
    idempotent boolean NOT NULL,
    status_by_reference boolean NOT NULL,
    notfound_final_after interval,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    source text DEFAULT 'file'::text NOT NULL,
    status text DEFAULT 'removed'::text NOT NULL,
    priority integer DEFAULT 0 NOT NULL,
    config jsonb DEFAULT '{}'::jsonb NOT NULL,
    circuit_breaker_state text DEFAULT 'CLOSED'::text NOT NULL,
    address text DEFAULT ''::text NOT NULL,
    moved_at timestamp with time zone,
    live_addresses text[] DEFAULT '{}'::text[] NOT NULL,
    sent_without_payee text[] DEFAULT '{}'::text[] NOT NULL,
    version_with_default bigint DEFAULT 0 NOT NULL,
    CONSTRAINT bank_connectors_registry_circuit_breaker_state_check CHECK ((circuit_breaker_state = ANY (ARRAY['CLOSED'::text, 'OPEN'::text, 'HALF_OPEN'::text]))),
    CONSTRAINT bank_connectors_registry_source_check CHECK ((source = ANY (ARRAY['file'::text, 'record'::text, 'sandbox'::text]))),
    CONSTRAINT bank_connectors_registry_status_check CHECK ((status = ANY (ARRAY['active'::text, 'draining'::text, 'testing'::text, 'removed'::text])))
);

COMMENT ON TABLE public.bank_connectors_registry IS 'A configured connector with its status and what its bank promises about duplicates and inquiries.';

COMMENT ON COLUMN public.bank_connectors_registry.sent_without_payee IS 'The references of payments that an earlier release has sent without their payee. A resend has the same body.';

COMMENT ON COLUMN public.bank_connectors_registry.version_with_default IS 'The version of the connector''s record whose approver was shown 30 s as the default for "not found".';

CREATE VIEW chk.capability AS
 SELECT bank_connectors_registry.name AS bank,
    bank_connectors_registry.idempotent,
    bank_connectors_registry.notfound_final_after
   FROM public.bank_connectors_registry;

CREATE VIEW chk.edge AS
 SELECT "*VALUES*".column1 AS from_state,
    "*VALUES*".column2 AS to_state
   FROM (VALUES ('PENDING'::text,'VALIDATING'::text), ('PENDING'::text,'FAILED'::text), ('VALIDATING'::text,'PENDING'::text), ('VALIDATING'::text,'FUNDS_LOCKED'::text), ('VALIDATING'::text,'FAILED'::text), ('FUNDS_LOCKED'::text,'EXECUTING'::text), ('FUNDS_LOCKED'::text,'FUNDS_LOCKED'::text), ('FUNDS_LOCKED'::text,'ROLLED_BACK'::text), ('EXECUTING'::text,'FUNDS_LOCKED'::text), ('EXECUTING'::text,'CONFIRMING'::text), ('EXECUTING'::text,'ROLLED_BACK'::text), ('CONFIRMING'::text,'CONFIRMING'::text), ('CONFIRMING'::text,'COMPLETED'::text), ('CONFIRMING'::text,'ROLLED_BACK'::text), ('CONFIRMING'::text,'FUNDS_LOCKED'::text), ('ROLLED_BACK'::text,'COMPLETED'::text)) "*VALUES*";

CREATE VIEW chk.event AS
 SELECT (e.stream)::text AS stream,
    e.seq,
        CASE
            WHEN ((e.kind ~~ 'settlement.%'::text) OR (e.kind = 'settlement->waiting'::text)) THEN public.type_id('set'::text, e.subject)
            ELSE NULL::text
        END AS settlement,
    t.sseq,
    public.event_text(e.seq, e.at, e.kind, e.subject, e.payload) AS payload,
    COALESCE(lag(e.hash) OVER (PARTITION BY e.stream ORDER BY e.seq), '\x'::bytea) AS prev,
    e.hash
   FROM (public.events e
     LEFT JOIN ( SELECT settlement_told.stream,
            settlement_told.seq,
            ((sum(COALESCE(cardinality(settlement_told.steps), 0)) OVER life - ((NOT (first_value(settlement_told.steps[1]) OVER life IS DISTINCT FROM 'PENDING'::text)))::integer))::integer AS sseq
           FROM public.settlement_told
          WINDOW life AS (PARTITION BY settlement_told.settlement_id ORDER BY settlement_told.stream, settlement_told.seq)) t USING (stream, seq));

CREATE TABLE public.fund_locks (
    settlement_id uuid NOT NULL,
    debit_account uuid NOT NULL,
    credit_account uuid NOT NULL,
    amount bigint NOT NULL,
    currency character(3) NOT NULL,
    state text NOT NULL,
    placed_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone,
    CONSTRAINT fund_locks_amount_check CHECK ((amount > 0)),
    CONSTRAINT fund_locks_state_check CHECK ((state = ANY (ARRAY['held'::text, 'posted'::text, 'released'::text, 'expired'::text])))
)
WITH (fillfactor='45');

COMMENT ON TABLE public.fund_locks IS 'A hold that reserves funds for a payment until it is posted or released.';

CREATE VIEW chk.hold AS
 SELECT public.type_id('set'::text, l.settlement_id) AS settlement,
    public.type_id('acc'::text, side.account) AS account,
    (l.currency)::text AS ccy,
    l.amount
   FROM public.fund_locks l,
    LATERAL ( VALUES (l.debit_account), (l.credit_account)) side(account)
  WHERE (l.state = 'held'::text);

CREATE VIEW chk.instruction AS
 SELECT s.reference AS e2e,
    public.type_id('set'::text, s.id) AS settlement
   FROM (public.settlement_transactions s
     LEFT JOIN public.settled_on_us u ON ((u.id = s.id)))
  WHERE ((s.sent_at IS NOT NULL) AND (u.id IS NULL));

CREATE TABLE public.ledger_writers (
    writer smallint NOT NULL,
    owner text NOT NULL,
    epoch bigint NOT NULL,
    batch bigint DEFAULT 0 NOT NULL,
    last_seq bigint DEFAULT 0 NOT NULL,
    last_hash bytea DEFAULT '\x'::bytea NOT NULL,
    CONSTRAINT ledger_writers_epoch_check CHECK ((epoch > 0))
);

COMMENT ON TABLE public.ledger_writers IS 'The ledger writer''s epoch and last commit, which keep a replaced writer from committing.';

CREATE VIEW chk.node AS
 SELECT w.owner,
    bool_or((l.pid IS NOT NULL)) AS alive
   FROM (public.ledger_writers w
     LEFT JOIN pg_locks l ON (((l.locktype = 'advisory'::text) AND (l.classid = (24183)::oid) AND (l.objid = ((w.writer)::integer)::oid) AND l.granted AND (l.database = ( SELECT pg_database.oid
           FROM pg_database
          WHERE (pg_database.datname = current_database()))))))
  GROUP BY w.owner;

CREATE VIEW chk.lease AS
 SELECT (w.writer)::integer AS shard,
    w.owner,
    w.epoch,
        CASE
            WHEN n.alive THEN 'infinity'::timestamp with time zone
            ELSE NULL::timestamp with time zone
        END AS until
   FROM (public.ledger_writers w
     JOIN chk.node n ON ((n.owner = w.owner)));

CREATE TABLE public.fund_locks_archive (
    settlement_id uuid NOT NULL,
    debit_account uuid NOT NULL,
    credit_account uuid NOT NULL,
    amount bigint NOT NULL,
    currency character(3) NOT NULL,
    state text NOT NULL,
    placed_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone
)
PARTITION BY RANGE (placed_at);

COMMENT ON TABLE public.fund_locks_archive IS 'A hold that ended long ago, moved here so that fund_locks stays small.';

CREATE VIEW public.all_fund_locks AS
 SELECT fund_locks.settlement_id,
    fund_locks.debit_account,
    fund_locks.credit_account,
    fund_locks.amount,
    fund_locks.currency,
    fund_locks.state,
    fund_locks.placed_at,
    fund_locks.ended_at
   FROM public.fund_locks
UNION ALL
 SELECT fund_locks_archive.settlement_id,
    fund_locks_archive.debit_account,
    fund_locks_archive.credit_account,
    fund_locks_archive.amount,
    fund_locks_archive.currency,
    fund_locks_archive.state,
    fund_locks_archive.placed_at,
    fund_locks_archive.ended_at
   FROM public.fund_locks_archive;

CREATE TABLE public.ledger_entries (
    account_id uuid NOT NULL,
    version bigint NOT NULL,
    journal_id uuid NOT NULL,
    amount bigint NOT NULL,
    balance_after bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    CONSTRAINT ledger_entries_amount_check CHECK ((amount <> 0))
)
PARTITION BY RANGE (at);

COMMENT ON TABLE public.ledger_entries IS 'One debit or credit of an account, which is never changed.';

CREATE VIEW chk.posting AS
 SELECT
        CASE
            WHEN (s.id IS NULL) THEN public.type_id('jrn'::text, e.journal_id)
            ELSE public.type_id('set'::text, e.journal_id)
        END AS entry,
        CASE
            WHEN (s.id IS NOT NULL) THEN public.type_id('set'::text, s.id)
            ELSE NULL::text
        END AS settlement,
    'posted'::text AS phase,
    public.type_id('acc'::text, e.account_id) AS account,
    (a.currency)::text AS ccy,
    e.amount,
    e.version AS seq
   FROM ((public.ledger_entries e
     LEFT JOIN public.accounts a ON ((a.id = e.account_id)))
     LEFT JOIN public.settlement_transactions s ON ((s.id = e.journal_id)))
UNION ALL
 SELECT (public.type_id('set'::text, l.settlement_id) || '/hold'::text) AS entry,
    public.type_id('set'::text, l.settlement_id) AS settlement,
        CASE l.state
            WHEN 'held'::text THEN 'pending'::text
            ELSE 'void'::text
        END AS phase,
    public.type_id('acc'::text, side.account) AS account,
    (l.currency)::text AS ccy,
    side.amount,
    NULL::bigint AS seq
   FROM public.all_fund_locks l,
    LATERAL ( VALUES (l.debit_account,l.amount), (l.credit_account,(- l.amount))) side(account, amount)
  WHERE (l.state <> 'posted'::text);

CREATE VIEW chk.settlement AS
 SELECT public.type_id('set'::text, s.id) AS id,
    s.caller AS tenant,
    (s.idem_key COLLATE "default") AS idem_key,
    (s.status)::text AS state,
    (s.status = ANY (ARRAY['COMPLETED'::public.settlement_status, 'FAILED'::public.settlement_status, 'ROLLED_BACK'::public.settlement_status])) AS terminal,
    s.amount,
    (s.currency)::text AS ccy,
    s.to_bank AS creditor,
    s.connector AS bank,
        CASE
            WHEN (u.id IS NULL) THEN public.type_id('acc'::text,
            CASE s.kind
                WHEN 'collection'::public.settlement_kind THEN s.debit_account
                ELSE s.credit_account
            END)
            ELSE NULL::text
        END AS nostro
   FROM (public.settlement_transactions s
     LEFT JOIN public.settled_on_us u ON ((u.id = s.id)));

CREATE VIEW chk.transition AS
 WITH walked AS (
         SELECT t.settlement_id,
            s.to_state,
            t.at,
            t.epoch,
            row_number() OVER walk AS place,
            lag(s.to_state) OVER walk AS from_state,
            (first_value(s.to_state) OVER walk = 'PENDING'::text) AS begins_right
           FROM public.settlement_told t,
            LATERAL unnest(t.steps) WITH ORDINALITY s(to_state, n)
          WINDOW walk AS (PARTITION BY t.settlement_id ORDER BY t.stream, t.seq, s.n)
        )
 SELECT public.type_id('set'::text, walked.settlement_id) AS settlement,
    ((walked.place - (walked.begins_right)::integer))::integer AS seq,
    walked.from_state,
    walked.to_state,
    walked.at,
    walked.epoch
   FROM walked
  WHERE ((walked.place > 1) OR (NOT walked.begins_right));

CREATE TABLE public.operator_actions (
    id uuid NOT NULL,
    kind text NOT NULL,
    state text NOT NULL,
    settlement_id uuid,
    verdict text NOT NULL,
    reason text NOT NULL,
    bank_reference text DEFAULT ''::text NOT NULL,
    shown text NOT NULL,
    digest bytea NOT NULL,
    requested_by text NOT NULL,
    requested_at timestamp with time zone NOT NULL,
    approved_by text DEFAULT ''::text NOT NULL,
    approved_at timestamp with time zone,
    settlements uuid[] DEFAULT '{}'::uuid[] NOT NULL,
    covers text DEFAULT ''::text NOT NULL,
    CONSTRAINT one_or_a_list CHECK (((settlement_id IS NULL) = (settlements <> '{}'::uuid[]))),
    CONSTRAINT operator_actions_kind_check CHECK ((kind = ANY (ARRAY['resolve'::text, 'compensate'::text, 'decide'::text, 'recall'::text]))),
    CONSTRAINT operator_actions_reason_check CHECK ((reason <> ''::text)),
    CONSTRAINT operator_actions_state_check CHECK ((state = ANY (ARRAY['pending'::text, 'approved'::text, 'superseded'::text, 'rejected'::text]))),
    CONSTRAINT two_people CHECK (((state <> 'approved'::text) OR ((approved_by <> ''::text) AND (approved_by <> requested_by))))
);

COMMENT ON TABLE public.operator_actions IS 'A request for dual approval about a payment, with the text that was shown and the reasons that it covers.';

CREATE TABLE public.bank_statement_lines (
    id bigint NOT NULL,
    statement_id bigint NOT NULL,
    minor bigint,
    party bigint NOT NULL,
    line bigint NOT NULL,
    booking_date date,
    value_date date,
    reversal boolean NOT NULL,
    ours boolean NOT NULL,
    described boolean NOT NULL,
    takes_back boolean NOT NULL,
    charge boolean NOT NULL,
    keys text NOT NULL,
    amount numeric NOT NULL,
    currency text NOT NULL,
    status text NOT NULL,
    transaction_type text NOT NULL,
    reference text NOT NULL,
    end_to_end_id text NOT NULL,
    batch_reference text NOT NULL,
    bank_reference text NOT NULL,
    counterparty_name text NOT NULL,
    counterparty_account text NOT NULL,
    counterparty_bank text NOT NULL,
    description text NOT NULL,
    return_reason text NOT NULL,
    information text NOT NULL,
    charges numeric,
    "time" text DEFAULT ''::text NOT NULL,
    may_repeat bigint
);

COMMENT ON TABLE public.bank_statement_lines IS 'A line of a bank statement as it was read.';

CREATE TABLE public.records (
    kind text NOT NULL,
    name text NOT NULL,
    version bigint NOT NULL,
    state text NOT NULL,
    value text,
    valid_from timestamp with time zone NOT NULL,
    changed_by text NOT NULL,
    approved_by text DEFAULT ''::text NOT NULL,
    reason text DEFAULT ''::text NOT NULL,
    at timestamp with time zone NOT NULL,
    CONSTRAINT approved_by_a_second_person CHECK (((state <> 'in_force'::text) OR (approved_by <> changed_by))),
    CONSTRAINT records_state_check CHECK ((state = ANY (ARRAY['in_force'::text, 'proposed'::text, 'rejected'::text]))),
    CONSTRAINT records_version_check CHECK ((version > 0))
);

COMMENT ON TABLE public.records IS 'One version of a setting that changes while the program runs, such as a connector, a client or a rule.';

CREATE TABLE public.compensation_transactions (
    id uuid NOT NULL,
    settlement_id uuid NOT NULL,
    action_id uuid NOT NULL,
    debit_account uuid NOT NULL,
    credit_account uuid NOT NULL,
    amount bigint NOT NULL,
    currency character(3) NOT NULL,
    reason text NOT NULL,
    at timestamp with time zone NOT NULL,
    CONSTRAINT compensation_transactions_amount_check CHECK ((amount > 0))
);

COMMENT ON TABLE public.compensation_transactions IS 'A journal that gave the money of a completed payment back after dual approval.';

CREATE TABLE public.nettings (
    id uuid NOT NULL,
    caller text NOT NULL,
    idem_key text NOT NULL,
    request_digest bytea NOT NULL,
    obligations text NOT NULL,
    positions text NOT NULL,
    at timestamp with time zone NOT NULL,
    is_run boolean DEFAULT false NOT NULL
);

COMMENT ON TABLE public.nettings IS 'A booked netting with its obligations and net positions.';

CREATE TABLE public.archives (
    seal integer NOT NULL,
    name text NOT NULL,
    ends timestamp with time zone NOT NULL,
    last_id uuid NOT NULL,
    settlements bigint NOT NULL,
    made_at timestamp with time zone NOT NULL,
    signature text
);

COMMENT ON TABLE public.archives IS 'An archived month with the last seal and the last payment that it contains.';

CREATE TABLE public.seals (
    number integer NOT NULL,
    last_seq bigint NOT NULL,
    last_hash bytea NOT NULL,
    last_at timestamp with time zone NOT NULL,
    last_settlement uuid NOT NULL,
    last_journal uuid NOT NULL,
    closed_at timestamp with time zone DEFAULT now() NOT NULL,
    sealed_at timestamp with time zone,
    checked_at timestamp with time zone,
    root text,
    public_key text,
    signature text,
    form smallint DEFAULT 1 NOT NULL
);

COMMENT ON TABLE public.seals IS 'A period of the books with the signed root hash of its events, payments and entries.';

CREATE VIEW public.archive_end AS
 SELECT a.seal,
    a.last_id,
    s.last_seq,
    s.last_hash,
    s.last_at,
    s.last_journal
   FROM (public.archives a
     JOIN public.seals s ON ((s.number = a.seal)))
  ORDER BY a.seal DESC
 LIMIT 1;

CREATE TABLE public.archive_files (
    name text NOT NULL,
    archive integer,
    content text NOT NULL,
    size bigint NOT NULL,
    sha256 text NOT NULL,
    version text DEFAULT ''::text NOT NULL,
    locked_until timestamp with time zone NOT NULL,
    checked_at timestamp with time zone,
    due_since timestamp with time zone,
    purged_at timestamp with time zone,
    found_for_purge boolean DEFAULT false NOT NULL,
    made_at timestamp with time zone,
    source text,
    CONSTRAINT archive_files_content_check CHECK ((content = ANY (ARRAY['manifest'::text, 'ledger'::text, 'details'::text])))
);

COMMENT ON TABLE public.archive_files IS 'A file of the archive, which is listed before it is written and stays listed after its purge.';

CREATE TABLE public.archived_accounts (
    account_id uuid NOT NULL,
    version bigint NOT NULL,
    balance bigint NOT NULL
);

COMMENT ON TABLE public.archived_accounts IS 'The version and balance of an account at the end of the archive.';

CREATE TABLE public.archived_merchant_sums (
    ended timestamp with time zone NOT NULL,
    created timestamp with time zone NOT NULL,
    bank text NOT NULL,
    connector text NOT NULL,
    kind public.settlement_kind NOT NULL,
    flow public.settlement_flow NOT NULL,
    status public.settlement_status NOT NULL,
    outcome text NOT NULL,
    currency character(3) NOT NULL,
    count bigint NOT NULL,
    amount numeric NOT NULL,
    moved numeric NOT NULL,
    fees numeric NOT NULL
);

COMMENT ON TABLE public.archived_merchant_sums IS 'The count and sum of the merchants'' settlements in archived months, by minute.';

CREATE TABLE public.archived_obligations (
    id uuid NOT NULL,
    obligation_id text NOT NULL,
    payer text,
    wallet uuid
);

ALTER TABLE ONLY public.archived_obligations REPLICA IDENTITY FULL;

COMMENT ON TABLE public.archived_obligations IS 'An obligation or transfer id that an archived payment has paid, kept so that it is not paid again.';

CREATE TABLE public.manual_lines (
    entry text NOT NULL,
    journal_id uuid NOT NULL,
    account_id uuid NOT NULL,
    amount bigint NOT NULL,
    day date NOT NULL,
    at timestamp with time zone NOT NULL
);

COMMENT ON TABLE public.manual_lines IS 'A line of a journal entry that was made by hand with dual approval.';

CREATE VIEW public.backdated_lines AS
 SELECT manual_lines.entry,
    manual_lines.journal_id,
    manual_lines.account_id,
    manual_lines.amount,
    manual_lines.day,
    manual_lines.at
   FROM public.manual_lines
  WHERE (manual_lines.day <> ((manual_lines.at AT TIME ZONE 'UTC'::text))::date);

CREATE TABLE public.bank_connector_logs (
    id bigint NOT NULL,
    created_at timestamp with time zone NOT NULL,
    duration_us bigint NOT NULL,
    settlement_id uuid,
    http_status integer,
    connector text NOT NULL COLLATE pg_catalog."C",
    operation text NOT NULL,
    trace_id text NOT NULL,
    outcome text NOT NULL,
    error_code text NOT NULL,
    request_line text NOT NULL,
    request text NOT NULL,
    response text NOT NULL
);

COMMENT ON TABLE public.bank_connector_logs IS 'A call to a bank or an operator, with redacted request and response.';

ALTER TABLE public.bank_connector_logs ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.bank_connector_logs_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE public.bank_connector_secrets (
    connector text NOT NULL,
    setting text NOT NULL,
    reference text NOT NULL,
    rotated_at timestamp with time zone,
    expires_at timestamp with time zone,
    updated_at timestamp with time zone DEFAULT now() NOT NULL
);

COMMENT ON TABLE public.bank_connector_secrets IS 'The reference, rotation and expiry of a secret that a connector uses, but never its value.';

CREATE TABLE public.bank_file_links (
    about uuid NOT NULL,
    file_id uuid NOT NULL
);

COMMENT ON TABLE public.bank_file_links IS 'Links an answer, an inquiry or a recall to the payment file that it is about.';

CREATE TABLE public.bank_file_payments (
    reference text NOT NULL COLLATE pg_catalog."C",
    settlement_id uuid NOT NULL,
    file_id uuid,
    status text NOT NULL,
    code text DEFAULT ''::text NOT NULL,
    words text DEFAULT ''::text NOT NULL,
    bank_reference text DEFAULT ''::text NOT NULL,
    recall_action uuid,
    recall_answer text DEFAULT ''::text NOT NULL,
    recall_code text DEFAULT ''::text NOT NULL,
    recall_file uuid,
    CONSTRAINT bank_file_payments_status_check CHECK ((status = ANY (ARRAY['filed'::text, 'accepted'::text, 'paid'::text, 'rejected'::text, 'disputed'::text, 'withdrawn'::text, 'lost'::text, 'doubted'::text])))
)
WITH (fillfactor='70');

COMMENT ON TABLE public.bank_file_payments IS 'A payment in a file for a bank, with what the bank has reported about it.';

CREATE TABLE public.bank_files (
    id uuid NOT NULL,
    connector text NOT NULL,
    incoming boolean NOT NULL,
    format text NOT NULL,
    name text NOT NULL,
    message_id text NOT NULL,
    state text NOT NULL,
    sha256 text NOT NULL,
    size bigint NOT NULL,
    payments bigint NOT NULL,
    uploads bigint NOT NULL,
    address text NOT NULL,
    problem text NOT NULL,
    statement uuid,
    created_at timestamp with time zone NOT NULL,
    delivered_at timestamp with time zone,
    asked_at timestamp with time zone,
    content bytea,
    CONSTRAINT bank_files_state_check CHECK ((state = ANY (ARRAY['written'::text, 'in_doubt'::text, 'delivered'::text, 'withdrawn'::text, 'read'::text, 'quarantined'::text])))
);

COMMENT ON TABLE public.bank_files IS 'A file that was written for a bank or read from it, with its bytes and its state.';

CREATE VIEW public.bank_profiles AS
 SELECT newest.name AS bic,
    COALESCE((newest.value ->> 'name'::text), ''::text) AS name,
    (newest.value ->> 'status'::text) AS status,
    ARRAY( SELECT jsonb_array_elements_text((newest.value -> 'supported_rails'::text)) AS jsonb_array_elements_text) AS supported_rails,
    ARRAY( SELECT jsonb_array_elements_text((newest.value -> 'currencies'::text)) AS jsonb_array_elements_text) AS currencies,
    newest.at AS updated_at
   FROM ( SELECT DISTINCT ON (records.name) records.name,
            (records.value)::jsonb AS value,
            records.at
           FROM public.records
          WHERE ((records.kind = 'bank'::text) AND (records.state = 'in_force'::text))
          ORDER BY records.name, records.version DESC) newest
  WHERE (newest.value IS NOT NULL);

CREATE TABLE public.bank_statement_bytes (
    file_hash bytea NOT NULL,
    n bigint NOT NULL,
    bytes bytea NOT NULL
);
ALTER TABLE ONLY public.bank_statement_bytes ALTER COLUMN bytes SET STORAGE EXTERNAL;

COMMENT ON TABLE public.bank_statement_bytes IS 'A piece of the unchanged bytes of a statement file.';

CREATE TABLE public.bank_statement_parts (
    line bigint NOT NULL,
    n bigint NOT NULL,
    settlement_id uuid NOT NULL,
    reference text NOT NULL,
    minor bigint,
    return_reason text DEFAULT ''::text NOT NULL,
    entry bigint
);

COMMENT ON TABLE public.bank_statement_parts IS 'One payment within a statement line that is the sum of several payments.';

CREATE TABLE public.bank_statement_problems (
    statement_id bigint NOT NULL,
    n integer NOT NULL,
    error boolean NOT NULL,
    line bigint NOT NULL,
    tag text NOT NULL,
    phrase text NOT NULL
);

COMMENT ON TABLE public.bank_statement_problems IS 'An error or a warning from reading a statement.';

CREATE TABLE public.bank_statement_repeats (
    line bigint NOT NULL,
    statement_id bigint NOT NULL,
    first bigint NOT NULL,
    speaks boolean DEFAULT false NOT NULL
);

COMMENT ON TABLE public.bank_statement_repeats IS 'A statement line that repeats a line of an earlier statement and so counts only once.';

CREATE TABLE public.bank_statements (
    id bigint NOT NULL,
    file_id uuid NOT NULL,
    account_id uuid NOT NULL,
    format text NOT NULL,
    final boolean NOT NULL,
    line bigint NOT NULL,
    account text NOT NULL,
    currency text NOT NULL,
    reference text NOT NULL,
    number text NOT NULL,
    page text NOT NULL,
    opening numeric,
    opening_date date,
    closing numeric,
    closing_date date,
    credits numeric NOT NULL,
    debits numeric NOT NULL,
    scale bigint NOT NULL,
    first_day date NOT NULL,
    last_day date NOT NULL,
    first_line bigint NOT NULL,
    last_line bigint NOT NULL,
    errors bigint NOT NULL,
    warnings bigint NOT NULL,
    repeated bigint DEFAULT 0 NOT NULL,
    stage text DEFAULT 'apart'::text NOT NULL,
    credit_count bigint,
    debit_count bigint,
    CONSTRAINT bank_statements_stage_check CHECK ((stage = ANY (ARRAY['apart'::text, 'new'::text, 'compared'::text])))
);

COMMENT ON TABLE public.bank_statements IS 'A statement of one of our bank accounts, with its period and its opening and closing balances.';

CREATE TABLE public.bank_statements_raw (
    id uuid NOT NULL,
    file_hash bytea NOT NULL,
    file_name text NOT NULL,
    file_size bigint NOT NULL,
    fetched_from text NOT NULL,
    imported_by text NOT NULL,
    imported_at timestamp with time zone NOT NULL,
    object text NOT NULL,
    object_version text NOT NULL,
    columns text NOT NULL,
    standing text NOT NULL,
    reading text DEFAULT ''::text NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT bank_statements_raw_standing_check CHECK ((standing = ANY (ARRAY['unconfirmed'::text, 'faulty'::text, 'evidence'::text, 'withdrawn'::text])))
);

COMMENT ON TABLE public.bank_statements_raw IS 'A statement file that was fetched or uploaded, and whether it is accepted as evidence.';

CREATE TABLE public.browser_sessions (
    session text NOT NULL,
    key text NOT NULL,
    opened_at bigint NOT NULL,
    used_at bigint NOT NULL
);

COMMENT ON TABLE public.browser_sessions IS 'A signed-in session of the console, stored as hashes of its cookie and its key.';

CREATE TABLE public.bulk_checks (
    id bigint NOT NULL,
    job uuid NOT NULL,
    era bigint NOT NULL,
    client text NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    awaits_second boolean NOT NULL
);

COMMENT ON TABLE public.bulk_checks IS 'A person''s statement after a restore that a payroll has not been paid.';

ALTER TABLE public.bulk_checks ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.bulk_checks_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE public.bulk_events (
    id bigint NOT NULL,
    kind text NOT NULL,
    payload text NOT NULL,
    client text NOT NULL,
    key text NOT NULL,
    after_seq bigint NOT NULL
);

COMMENT ON TABLE public.bulk_events IS 'An event of a payroll that waits for the ledger writer to append it to the event log.';

ALTER TABLE public.bulk_events ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.bulk_events_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE public.bulk_files (
    job uuid NOT NULL,
    n bigint NOT NULL,
    bytes bytea NOT NULL
);
ALTER TABLE ONLY public.bulk_files ALTER COLUMN bytes SET STORAGE EXTERNAL;

COMMENT ON TABLE public.bulk_files IS 'A piece of the bytes of an uploaded payroll file.';

CREATE TABLE public.bulk_jobs (
    id uuid NOT NULL,
    state text NOT NULL,
    policy text NOT NULL,
    file_name text NOT NULL,
    digest bytea NOT NULL,
    account uuid NOT NULL,
    currency character(3) NOT NULL,
    row_count bigint DEFAULT 0 NOT NULL,
    wrong bigint DEFAULT 0 NOT NULL,
    repeated bigint DEFAULT 0 NOT NULL,
    totals text DEFAULT '[]'::text NOT NULL,
    expected_seconds bigint DEFAULT 0 NOT NULL,
    twins text DEFAULT '[]'::text NOT NULL,
    rerun_of uuid,
    last_row bigint DEFAULT 0 NOT NULL,
    refused bigint DEFAULT 0 NOT NULL,
    note text DEFAULT ''::text NOT NULL,
    uploaded_by text NOT NULL,
    uploaded_at timestamp with time zone NOT NULL,
    approved_by text DEFAULT ''::text NOT NULL,
    approved_at timestamp with time zone,
    started_at timestamp with time zone,
    ended_at timestamp with time zone,
    first_person text DEFAULT ''::text NOT NULL,
    failures_seen bigint DEFAULT 0 NOT NULL,
    to_be_held bigint DEFAULT 0 NOT NULL,
    seconded boolean DEFAULT false NOT NULL,
    replaces uuid,
    replaced_by uuid,
    stopped_by text DEFAULT ''::text NOT NULL,
    stopped_with text DEFAULT ''::text NOT NULL,
    file_size bigint DEFAULT 0 NOT NULL,
    uploaded_with text DEFAULT ''::text NOT NULL,
    choices text DEFAULT '{}'::text NOT NULL,
    layout text DEFAULT '{}'::text NOT NULL,
    checks bigint DEFAULT 0 NOT NULL,
    announced boolean DEFAULT false NOT NULL,
    name_checks text DEFAULT ''::text NOT NULL,
    uploaded_for text DEFAULT ''::text NOT NULL,
    CONSTRAINT bulk_jobs_policy_check CHECK ((policy = ANY (ARRAY['continue'::text, 'stop_on_error'::text, 'all_or_nothing'::text]))),
    CONSTRAINT bulk_jobs_state_check CHECK ((state = ANY (ARRAY['CHECKING'::text, 'DRAFT'::text, 'CHECKED'::text, 'REFUSED'::text, 'APPROVED'::text, 'RUNNING'::text, 'PAUSED'::text, 'STOPPED'::text, 'DONE'::text]))),
    CONSTRAINT paid_only_if_approved CHECK (((state <> ALL (ARRAY['APPROVED'::text, 'RUNNING'::text, 'PAUSED'::text, 'DONE'::text])) OR (approved_by <> ''::text)))
);

COMMENT ON TABLE public.bulk_jobs IS 'A payroll with its state, its totals and its approval.';

CREATE TABLE public.bulk_portions (
    id bigint NOT NULL,
    job uuid NOT NULL,
    first_row bigint NOT NULL,
    last_row bigint,
    process_start bigint
);

COMMENT ON TABLE public.bulk_portions IS 'A range of payroll rows that is on its way to the ledger and must not be run again.';

ALTER TABLE public.bulk_portions ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.bulk_portions_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE public.bulk_rows (
    job uuid NOT NULL,
    n bigint NOT NULL,
    msisdn bigint,
    amount bigint NOT NULL,
    given_msisdn text DEFAULT ''::text NOT NULL,
    given_amount text DEFAULT ''::text NOT NULL,
    reference text DEFAULT ''::text NOT NULL,
    purpose text DEFAULT ''::text NOT NULL,
    name text DEFAULT ''::text NOT NULL,
    operator text DEFAULT ''::text NOT NULL,
    same_as bigint DEFAULT 0 NOT NULL,
    errors text DEFAULT ''::text NOT NULL,
    refused boolean DEFAULT false NOT NULL,
    rerun_in uuid,
    party text,
    bank text DEFAULT ''::text NOT NULL,
    provider text DEFAULT ''::text NOT NULL,
    birth_date text DEFAULT ''::text NOT NULL
);

COMMENT ON TABLE public.bulk_rows IS 'A row of a payroll as it was read and checked.';

CREATE TABLE public.cluster_lease (
    only_row boolean DEFAULT true NOT NULL,
    term bigint DEFAULT 0 NOT NULL,
    owner text DEFAULT ''::text NOT NULL,
    address text DEFAULT ''::text NOT NULL,
    renewals bigint DEFAULT 0 NOT NULL,
    successor text DEFAULT ''::text NOT NULL,
    revision integer DEFAULT 0 NOT NULL,
    settings jsonb DEFAULT '{}'::jsonb NOT NULL,
    open_breakers jsonb DEFAULT '[]'::jsonb NOT NULL,
    CONSTRAINT cluster_lease_only_row_check CHECK (only_row)
);

COMMENT ON TABLE public.cluster_lease IS 'The single row that says which node may own the ledger.';

CREATE TABLE public.cluster_nodes (
    address text NOT NULL,
    name text NOT NULL,
    version text NOT NULL,
    schema integer NOT NULL,
    may_own boolean NOT NULL,
    trouble text NOT NULL,
    phrase text NOT NULL,
    lag bigint NOT NULL,
    seen_at timestamp with time zone NOT NULL
);

COMMENT ON TABLE public.cluster_nodes IS 'A node of the cluster with its version and the time when it was last seen.';

CREATE TABLE public.connector_certifications (
    connector text NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    report text NOT NULL
);

COMMENT ON TABLE public.connector_certifications IS 'The report of a connector''s certification against its bank.';

CREATE TABLE public.cover_proofs (
    day date NOT NULL,
    version integer NOT NULL,
    figures text NOT NULL,
    content text NOT NULL
);

COMMENT ON TABLE public.cover_proofs IS 'A signed version of the safeguarding check of one day.';

CREATE TABLE public.customer_wallets (
    account_id uuid NOT NULL,
    customer_id uuid NOT NULL
);

COMMENT ON TABLE public.customer_wallets IS 'Links a wallet to the customer who owns it.';

CREATE TABLE public.customers (
    id uuid NOT NULL,
    reference text,
    name text NOT NULL,
    birth_date date,
    tier smallint NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    former_names json NOT NULL,
    CONSTRAINT customers_tier_check CHECK (((tier >= 0) AND (tier <= 9)))
);

COMMENT ON TABLE public.customers IS 'A customer with the name, birth date and tier that screening and limits use.';

CREATE TABLE public.daily_reports (
    zone text NOT NULL,
    date date NOT NULL,
    kept_at timestamp with time zone DEFAULT now() NOT NULL,
    report text NOT NULL
);

COMMENT ON TABLE public.daily_reports IS 'The report of one day as it was when that day ended.';

CREATE TABLE public.daily_sums (
    client text NOT NULL,
    purpose text NOT NULL,
    currency character(3) NOT NULL,
    day date NOT NULL,
    total bigint NOT NULL
);

COMMENT ON TABLE public.daily_sums IS 'How much of a daily limit a client or a participant has used on its last active day.';

CREATE TABLE public.day_sums (
    day date NOT NULL,
    currency character(3) NOT NULL,
    kind text NOT NULL,
    account_id uuid NOT NULL,
    debits numeric NOT NULL,
    credits numeric NOT NULL,
    overdrawn numeric NOT NULL
);

COMMENT ON TABLE public.day_sums IS 'The debits and credits of an account on one day, over all sealed periods.';

CREATE TABLE public.environments (
    since timestamp with time zone NOT NULL,
    name text NOT NULL
);

COMMENT ON TABLE public.environments IS 'The environment, such as production, in which the ledger has run since a given time.';

CREATE TABLE public.history_partitions (
    suffix text NOT NULL,
    begins timestamp with time zone NOT NULL,
    ends timestamp with time zone NOT NULL
);

COMMENT ON TABLE public.history_partitions IS 'The time range of one partition of the payments, attempts, entries and events.';

CREATE TABLE public.hub_accounts (
    settlement bigint NOT NULL,
    account bigint NOT NULL,
    participant bigint NOT NULL,
    name text NOT NULL,
    state text NOT NULL,
    net bigint NOT NULL,
    currency text NOT NULL,
    rest integer DEFAULT 0 NOT NULL,
    unknown_amount text DEFAULT ''::text NOT NULL
);

COMMENT ON TABLE public.hub_accounts IS 'A participant''s net position in a settlement of the Mojaloop hub.';

CREATE TABLE public.hub_events (
    id bigint NOT NULL,
    settlement bigint NOT NULL,
    kind text NOT NULL,
    payload text NOT NULL,
    notice uuid,
    conflict boolean NOT NULL,
    after_seq bigint NOT NULL
);

COMMENT ON TABLE public.hub_events IS 'An event of a hub settlement that waits for the ledger writer to append it to the event log.';

ALTER TABLE public.hub_events ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.hub_events_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE public.hub_evidence (
    notice_id uuid NOT NULL,
    line bigint NOT NULL,
    pays boolean NOT NULL
);

COMMENT ON TABLE public.hub_evidence IS 'The statement line that confirms a participant''s notice to the hub.';

CREATE TABLE public.hub_notices (
    id uuid NOT NULL,
    settlement bigint NOT NULL,
    participant text NOT NULL,
    amount bigint NOT NULL,
    currency text NOT NULL,
    reference text NOT NULL,
    direction text DEFAULT ''::text NOT NULL,
    caller text NOT NULL,
    at timestamp with time zone NOT NULL,
    verdict text NOT NULL,
    why text DEFAULT ''::text NOT NULL,
    evidence boolean DEFAULT false NOT NULL,
    CONSTRAINT hub_notices_amount_check CHECK ((amount > 0)),
    CONSTRAINT hub_notices_direction_check CHECK ((direction = ANY (ARRAY[''::text, 'paid'::text, 'received'::text]))),
    CONSTRAINT hub_notices_reference_check CHECK ((reference <> ''::text)),
    CONSTRAINT hub_notices_verdict_check CHECK ((verdict = ANY (ARRAY['unverified'::text, 'accepted'::text, 'refused'::text])))
);

COMMENT ON TABLE public.hub_notices IS 'A participant''s notice that it has paid or received its part of a hub settlement.';

CREATE TABLE public.hub_settlements (
    id bigint NOT NULL,
    state text DEFAULT ''::text NOT NULL,
    created_at timestamp with time zone,
    read_at timestamp with time zone,
    quorum_at timestamp with time zone,
    reminded_at timestamp with time zone,
    late_at timestamp with time zone,
    trouble text DEFAULT ''::text NOT NULL,
    CONSTRAINT hub_settlements_state_check CHECK ((state = ANY (ARRAY[''::text, 'PENDING_SETTLEMENT'::text, 'PS_TRANSFERS_RECORDED'::text, 'PS_TRANSFERS_RESERVED'::text, 'PS_TRANSFERS_COMMITTED'::text, 'SETTLING'::text, 'SETTLED'::text, 'ABORTED'::text])))
);

COMMENT ON TABLE public.hub_settlements IS 'A settlement of the Mojaloop hub and how far it has come.';

CREATE TABLE public.hub_steps (
    settlement bigint NOT NULL,
    number bigint NOT NULL,
    to_state text NOT NULL,
    intended_at timestamp with time zone NOT NULL,
    answered_at timestamp with time zone,
    answer text DEFAULT ''::text NOT NULL
);

COMMENT ON TABLE public.hub_steps IS 'A call that changes a settlement at the hub, recorded before it is made.';

CREATE TABLE public.incidents (
    id uuid NOT NULL,
    connector text NOT NULL,
    opened_at timestamp with time zone NOT NULL,
    closed_at timestamp with time zone,
    owner text DEFAULT ''::text NOT NULL,
    most_in_doubt bigint DEFAULT 0 NOT NULL,
    failed text DEFAULT '[]'::text NOT NULL,
    notes text DEFAULT '[]'::text NOT NULL,
    cause text DEFAULT ''::text NOT NULL,
    phrase text DEFAULT ''::text NOT NULL
);

COMMENT ON TABLE public.incidents IS 'An outage of a bank or an operator with its owner and notes.';

CREATE TABLE public.installation (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    quarantine text DEFAULT ''::text NOT NULL,
    quarantine_number bigint,
    lift_was_set boolean DEFAULT false NOT NULL,
    era bigint DEFAULT 0 NOT NULL,
    backed_up_at timestamp with time zone,
    believed_at timestamp with time zone,
    archive_folder text DEFAULT ''::text NOT NULL,
    encrypts_backups boolean DEFAULT false NOT NULL,
    sums_carried_on date,
    lost_after bigint,
    era_before bigint,
    timeline text DEFAULT ''::text NOT NULL,
    made_in text,
    is_rehearsal boolean DEFAULT false NOT NULL
);

ALTER TABLE ONLY public.installation REPLICA IDENTITY FULL;

COMMENT ON TABLE public.installation IS 'The single row with the identity of these books and their state after a restore.';

COMMENT ON COLUMN public.installation.made_in IS 'The environment of the first start. Null if a release before 0.6.0 has made the ledger.';

COMMENT ON COLUMN public.installation.is_rehearsal IS 'The ledger is a restored copy for practice, and nothing is sent for it.';

CREATE TABLE public.jobs (
    name text NOT NULL,
    last_started timestamp with time zone,
    last_ended timestamp with time zone,
    last_result text DEFAULT ''::text NOT NULL,
    last_ok boolean DEFAULT true NOT NULL,
    runs bigint DEFAULT 0 NOT NULL,
    last_phrase text DEFAULT ''::text NOT NULL
);

COMMENT ON TABLE public.jobs IS 'A scheduled job with the time and result of its last run.';

CREATE TABLE public.journal_entries (
    id uuid NOT NULL,
    kind text NOT NULL,
    caller text NOT NULL,
    idem_key text NOT NULL,
    request_digest bytea NOT NULL,
    account_id uuid NOT NULL,
    amount bigint NOT NULL,
    currency character(3) NOT NULL,
    at timestamp with time zone NOT NULL,
    reference text DEFAULT ''::text NOT NULL,
    value_date date,
    booked_as text DEFAULT ''::text NOT NULL,
    for_item_kind text DEFAULT ''::text NOT NULL,
    for_item_id bigint,
    for_break uuid,
    for_settlement uuid,
    CONSTRAINT journal_entries_amount_check CHECK ((amount > 0)),
    CONSTRAINT journal_entries_kind_check CHECK ((kind = ANY (ARRAY['funding'::text, 'adjustment'::text, 'return'::text, 'entry'::text])))
);

COMMENT ON TABLE public.journal_entries IS 'A journal that is no payment, such as a deposit, a return or a correction, and what it was booked for.';

CREATE TABLE public.lost_payments (
    kind text NOT NULL,
    id uuid NOT NULL,
    at bigint NOT NULL,
    era bigint NOT NULL,
    era_after bigint NOT NULL,
    job uuid NOT NULL,
    row_number bigint NOT NULL,
    mark text NOT NULL,
    reference text NOT NULL,
    connector text NOT NULL,
    client text NOT NULL,
    idem_key text NOT NULL,
    name text NOT NULL,
    debit uuid NOT NULL,
    credit uuid NOT NULL,
    payer text NOT NULL,
    payee text NOT NULL,
    amount bigint NOT NULL,
    currency text NOT NULL,
    lost_in bigint NOT NULL,
    again_after bigint NOT NULL,
    resumed_at bigint
);

COMMENT ON TABLE public.lost_payments IS 'A payment that a restore has lost, as a node''s data folder remembers it.';

CREATE TABLE public.merchant_dues (
    account uuid NOT NULL,
    merchant text NOT NULL,
    currency text NOT NULL,
    amount bigint NOT NULL,
    pays_at timestamp with time zone NOT NULL,
    due_since timestamp with time zone,
    cause text NOT NULL,
    needs_a_person boolean NOT NULL
);

COMMENT ON TABLE public.merchant_dues IS 'The next settlement of a wallet as the job merchants has last seen it, for the forecast and the alerts.';

CREATE TABLE public.merchant_settlements (
    payout uuid NOT NULL,
    account uuid NOT NULL,
    number bigint NOT NULL,
    merchant text NOT NULL,
    after_version bigint NOT NULL,
    last_version bigint NOT NULL,
    currency text NOT NULL,
    collections bigint NOT NULL,
    gross bigint NOT NULL,
    refunds bigint NOT NULL,
    fee bigint NOT NULL,
    tax bigint NOT NULL,
    other bigint NOT NULL,
    closing bigint NOT NULL,
    amount bigint NOT NULL,
    carries uuid[] NOT NULL,
    at timestamp with time zone NOT NULL,
    reserve bigint DEFAULT 0 NOT NULL,
    payout_fee bigint DEFAULT 0 NOT NULL,
    CONSTRAINT merchant_settlements_check CHECK ((last_version >= after_version))
);

COMMENT ON TABLE public.merchant_settlements IS 'A payout to a merchant with the range of wallet entries that it covers.';

CREATE VIEW public.partitioned_tables AS
 SELECT "*VALUES*".column1 AS name,
    "*VALUES*".column2 AS key
   FROM (VALUES ('settlement_transactions'::text,'id'::text), ('ledger_entries'::text,'at'::text), ('settlement_attempts'::text,'settlement_id'::text), ('events'::text,'at'::text)) "*VALUES*";

CREATE VIEW public.missing_partitions AS
 SELECT ((t.name || '_'::text) || p.suffix) AS name
   FROM public.partitioned_tables t,
    public.history_partitions p
  WHERE (NOT (EXISTS ( SELECT
           FROM pg_inherits
          WHERE (pg_inherits.inhrelid = (to_regclass(((t.name || '_'::text) || p.suffix)))::oid))));

CREATE TABLE public.nats_places (
    stream text NOT NULL,
    event bigint NOT NULL,
    message bigint NOT NULL,
    round integer NOT NULL
);

COMMENT ON TABLE public.nats_places IS 'How far the event log has been published to a NATS stream.';

CREATE TABLE public.netted_obligations (
    obligation_id text NOT NULL,
    from_bank text NOT NULL,
    to_bank text NOT NULL,
    netting_id uuid NOT NULL
);

COMMENT ON TABLE public.netted_obligations IS 'An obligation that a netting has settled, kept so that it is not settled again.';

CREATE TABLE public.netting_runs (
    id uuid NOT NULL,
    reference text NOT NULL,
    progress text NOT NULL,
    changed_at bigint NOT NULL,
    state text NOT NULL,
    currency text NOT NULL,
    owed bigint NOT NULL,
    connector text NOT NULL,
    sent text[] NOT NULL
);

COMMENT ON TABLE public.netting_runs IS 'A netting that is settled at a settlement bank or in steps, with its progress.';

CREATE VIEW public.nostro_accounts AS
 SELECT accounts.id,
    accounts.bank,
    accounts.currency,
    accounts.name,
    accounts.status,
    accounts.is_default,
    accounts.balance,
    accounts.held,
    accounts.floor
   FROM public.accounts
  WHERE (accounts.kind = 'nostro'::text);

CREATE TABLE public.own_transfers (
    id uuid NOT NULL,
    type text NOT NULL,
    from_account uuid NOT NULL,
    to_account uuid NOT NULL,
    key text NOT NULL,
    needed_by timestamp with time zone,
    after_match bigint NOT NULL,
    debit_match bigint,
    credit_match bigint,
    ended_at timestamp with time zone,
    arrival uuid,
    archived_sum bigint,
    CONSTRAINT own_transfers_type_check CHECK ((type = ANY (ARRAY['transfer'::text, 'sweep'::text, 'refill'::text])))
);

COMMENT ON TABLE public.own_transfers IS 'A treasury transfer with its arrival and its matches on both statements.';

CREATE TABLE public.payment_facts (
    settlement_id uuid NOT NULL,
    n bigint NOT NULL,
    kind text NOT NULL,
    channel text NOT NULL,
    amount bigint NOT NULL,
    bank_id text DEFAULT ''::text NOT NULL,
    message text DEFAULT ''::text NOT NULL,
    code text DEFAULT ''::text NOT NULL,
    certain boolean DEFAULT true NOT NULL,
    journal_id uuid,
    account_id uuid,
    at timestamp with time zone NOT NULL,
    CONSTRAINT a_booking_has_its_journal CHECK (((kind = ANY (ARRAY['credited'::text, 'set_aside'::text])) = (journal_id IS NOT NULL))),
    CONSTRAINT payment_facts_channel_check CHECK ((channel = ANY (ARRAY['report'::text, 'advice'::text, 'statement'::text, 'people'::text]))),
    CONSTRAINT payment_facts_kind_check CHECK ((kind = ANY (ARRAY['debited'::text, 'returned'::text, 'cancelled'::text, 'frozen'::text, 'accepted'::text, 'barred'::text, 'credited'::text, 'set_aside'::text])))
);

COMMENT ON TABLE public.payment_facts IS 'Something that happened to a payment outside, such as a debit or a return, or a booking that followed from it.';

ALTER TABLE public.payment_facts ALTER COLUMN n ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.payment_facts_n_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE VIEW public.payout_dead_letters AS
 SELECT s.id,
    s.payout AS payout_id,
    s.owner,
    s.connector,
    s.amount,
    s.currency,
    s.failure_code,
    s.failure_detail,
    s.finalized_at
   FROM ( SELECT settlement_transactions.id,
            settlement_transactions.caller,
            settlement_transactions.idem_key,
            settlement_transactions.request_digest,
            settlement_transactions.obligation_id,
            settlement_transactions.from_bank,
            settlement_transactions.to_bank,
            settlement_transactions.amount,
            settlement_transactions.currency,
            settlement_transactions.settlement_date,
            settlement_transactions.priority,
            settlement_transactions.method,
            settlement_transactions.metadata,
            settlement_transactions.status,
            settlement_transactions.debit_account,
            settlement_transactions.credit_account,
            settlement_transactions.connector,
            settlement_transactions.reference,
            settlement_transactions.attempts,
            settlement_transactions.bank_reference,
            settlement_transactions.last_outcome,
            settlement_transactions.failure_code,
            settlement_transactions.failure_detail,
            settlement_transactions.trace_id,
            settlement_transactions.created_at,
            settlement_transactions.locked_at,
            settlement_transactions.sent_at,
            settlement_transactions.last_sent_at,
            settlement_transactions.confirmed_at,
            settlement_transactions.finalized_at,
            settlement_transactions.unknown_since,
            settlement_transactions.opened_as,
            settlement_transactions.opened_note,
            settlement_transactions.waiting,
            settlement_transactions.waiting_detail,
            settlement_transactions.queue_if_short,
            settlement_transactions.value_date,
            settlement_transactions.release_at,
            settlement_transactions.next_cut_off,
            settlement_transactions.compensated_by,
            settlement_transactions.purpose,
            settlement_transactions.kind,
            settlement_transactions.parent,
            settlement_transactions.fee,
            settlement_transactions.payee_pays_fee,
            settlement_transactions.fee_account,
            settlement_transactions.refunded,
            settlement_transactions.phrase,
            settlement_transactions.payer_msisdn,
            settlement_transactions.payee_msisdn,
            settlement_transactions.named_operator,
            settlement_transactions.tried,
            settlement_transactions.own_account,
            settlement_transactions.job,
            settlement_transactions.owner,
            settlement_transactions.payee_owner,
            settlement_transactions.decline,
            settlement_transactions.accepted_at,
            settlement_transactions.allow_repeat,
            settlement_transactions.payee_party,
            settlement_transactions.flow,
            settlement_transactions.payer_party,
            settlement_transactions.payer_name,
            settlement_transactions.payee_name,
            settlement_transactions.payout,
            settlement_transactions.payout_amount,
            settlement_transactions.payee_address,
            settlement_transactions.clearing_number,
            settlement_transactions.returned,
            settlement_transactions.return_reason,
            settlement_transactions.first_try,
            settlement_transactions.repeats,
            settlement_transactions.stopped
           FROM public.settlement_transactions
          WHERE ((settlement_transactions.status = ANY (ARRAY['FAILED'::public.settlement_status, 'ROLLED_BACK'::public.settlement_status])) AND (settlement_transactions.payout IS NOT NULL) AND (settlement_transactions.job IS NULL) AND (settlement_transactions.failure_code <> 'cancelled'::text) AND ((settlement_transactions.opened_as <> 'FAILED'::public.settlement_status) OR (settlement_transactions.parent IS NOT NULL)))
        UNION ALL
         SELECT settlement_transactions.id,
            settlement_transactions.caller,
            settlement_transactions.idem_key,
            settlement_transactions.request_digest,
            settlement_transactions.obligation_id,
            settlement_transactions.from_bank,
            settlement_transactions.to_bank,
            settlement_transactions.amount,
            settlement_transactions.currency,
            settlement_transactions.settlement_date,
            settlement_transactions.priority,
            settlement_transactions.method,
            settlement_transactions.metadata,
            settlement_transactions.status,
            settlement_transactions.debit_account,
            settlement_transactions.credit_account,
            settlement_transactions.connector,
            settlement_transactions.reference,
            settlement_transactions.attempts,
            settlement_transactions.bank_reference,
            settlement_transactions.last_outcome,
            settlement_transactions.failure_code,
            settlement_transactions.failure_detail,
            settlement_transactions.trace_id,
            settlement_transactions.created_at,
            settlement_transactions.locked_at,
            settlement_transactions.sent_at,
            settlement_transactions.last_sent_at,
            settlement_transactions.confirmed_at,
            settlement_transactions.finalized_at,
            settlement_transactions.unknown_since,
            settlement_transactions.opened_as,
            settlement_transactions.opened_note,
            settlement_transactions.waiting,
            settlement_transactions.waiting_detail,
            settlement_transactions.queue_if_short,
            settlement_transactions.value_date,
            settlement_transactions.release_at,
            settlement_transactions.next_cut_off,
            settlement_transactions.compensated_by,
            settlement_transactions.purpose,
            settlement_transactions.kind,
            settlement_transactions.parent,
            settlement_transactions.fee,
            settlement_transactions.payee_pays_fee,
            settlement_transactions.fee_account,
            settlement_transactions.refunded,
            settlement_transactions.phrase,
            settlement_transactions.payer_msisdn,
            settlement_transactions.payee_msisdn,
            settlement_transactions.named_operator,
            settlement_transactions.tried,
            settlement_transactions.own_account,
            settlement_transactions.job,
            settlement_transactions.owner,
            settlement_transactions.payee_owner,
            settlement_transactions.decline,
            settlement_transactions.accepted_at,
            settlement_transactions.allow_repeat,
            settlement_transactions.payee_party,
            settlement_transactions.flow,
            settlement_transactions.payer_party,
            settlement_transactions.payer_name,
            settlement_transactions.payee_name,
            settlement_transactions.payout,
            settlement_transactions.payout_amount,
            settlement_transactions.payee_address,
            settlement_transactions.clearing_number,
            settlement_transactions.returned,
            settlement_transactions.return_reason,
            settlement_transactions.first_try,
            settlement_transactions.repeats,
            settlement_transactions.stopped
           FROM public.settlement_transactions
          WHERE ((settlement_transactions.payout IS NOT NULL) AND (settlement_transactions.returned <> 0))) s
  WHERE ((s.stopped <> ALL (ARRAY['recalled'::text, 'dismissed'::text])) AND (NOT (EXISTS ( SELECT
           FROM public.settlement_transactions next
          WHERE (next.parent = s.id)))));

CREATE VIEW public.payout_slices AS
 SELECT s.id,
    s.payout AS payout_id,
    s.parent AS follows,
    s.credit_account AS treasury_account_id,
    s.connector,
    s.amount,
    s.currency,
    s.idem_key AS idempotency_key,
    s.reference,
    NULLIF(s.bank_reference, ''::text) AS provider_ref,
    p.file_id,
        CASE
            WHEN ((s.returned = s.amount) OR (s.compensated_by IS NOT NULL)) THEN 'returned'::text
            WHEN (s.returned > 0) THEN 'partly_returned'::text
            WHEN (s.status = 'COMPLETED'::public.settlement_status) THEN 'settled'::text
            WHEN (s.failure_code = 'cancelled'::text) THEN 'cancelled'::text
            WHEN (s.finalized_at IS NOT NULL) THEN 'failed'::text
            WHEN (s.status = ANY (ARRAY['PENDING'::public.settlement_status, 'VALIDATING'::public.settlement_status])) THEN 'pending'::text
            WHEN (s.unknown_since IS NOT NULL) THEN 'unknown'::text
            WHEN ((f.state = 'delivered'::text) OR (s.bank_reference <> ''::text)) THEN 'sent'::text
            ELSE 'queued'::text
        END AS status,
    s.failure_code,
    s.failure_detail,
    s.returned,
    s.return_reason,
    s.created_at,
    s.finalized_at,
    GREATEST(s.created_at, f.delivered_at, ( SELECT max(events.at) AS max
           FROM public.events
          WHERE (events.subject = s.id))) AS updated_at
   FROM ((public.settlement_transactions s
     LEFT JOIN public.bank_file_payments p ON ((p.reference = (s.reference COLLATE "C"))))
     LEFT JOIN public.bank_files f ON ((f.id = p.file_id)))
  WHERE (s.payout IS NOT NULL);

CREATE VIEW public.payouts AS
 SELECT settlement_transactions.id,
    settlement_transactions.caller,
    settlement_transactions.owner,
    settlement_transactions.own_account AS account_id,
    settlement_transactions.obligation_id AS reference,
    settlement_transactions.payee_name AS beneficiary_name,
    settlement_transactions.payee_party AS beneficiary_account,
    settlement_transactions.to_bank AS beneficiary_bank,
    settlement_transactions.payout_amount AS amount,
    settlement_transactions.currency,
    settlement_transactions.purpose,
    settlement_transactions.created_at
   FROM public.settlement_transactions
  WHERE (settlement_transactions.payout = settlement_transactions.id);

CREATE TABLE public.rail_answers (
    request text NOT NULL,
    payment text NOT NULL
);

COMMENT ON TABLE public.rail_answers IS 'The incoming payment that has answered a request to pay.';

CREATE TABLE public.rail_feeds (
    account text NOT NULL,
    begins_at bigint NOT NULL,
    read_until bigint NOT NULL
);

COMMENT ON TABLE public.rail_feeds IS 'How far the list of incoming payments of an account at a rail has been booked.';

CREATE TABLE public.rail_recalls (
    action uuid NOT NULL,
    answered boolean NOT NULL
);

COMMENT ON TABLE public.rail_recalls IS 'An approved recall that a rail has taken.';

CREATE TABLE public.reconciled_accounts (
    account_id uuid NOT NULL,
    first_day date NOT NULL,
    opening bigint,
    first_version bigint NOT NULL,
    last_version bigint NOT NULL
);

COMMENT ON TABLE public.reconciled_accounts IS 'Where the reconciliation of one of our bank accounts begins and how far it has come.';

CREATE TABLE public.reconciliation_matches (
    id bigint NOT NULL,
    account_id uuid NOT NULL,
    amount bigint NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    first_day date NOT NULL,
    last_day date NOT NULL,
    state text NOT NULL,
    reason text NOT NULL,
    lines bigint[] NOT NULL,
    entries bigint[] NOT NULL,
    decided_by text DEFAULT ''::text NOT NULL,
    fee bigint,
    fee_group bigint,
    fee_of uuid,
    CONSTRAINT reconciliation_matches_state_check CHECK ((state = ANY (ARRAY['matched'::text, 'suggested'::text, 'undone'::text])))
);

COMMENT ON TABLE public.reconciliation_matches IS 'A match or a suggested match between statement lines and ledger entries.';

ALTER TABLE public.reconciliation_matches ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.reconciliation_matches_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE public.reconciliation_open_items (
    account_id uuid NOT NULL,
    is_line boolean NOT NULL,
    id bigint NOT NULL,
    looked_up bigint,
    settlement_id uuid,
    lacks_line boolean DEFAULT false NOT NULL,
    taken_back boolean DEFAULT false NOT NULL
);

COMMENT ON TABLE public.reconciliation_open_items IS 'A statement line or a ledger entry that has been compared and is not matched.';

CREATE TABLE public.reconciliation_reports (
    id bigint NOT NULL,
    account_id uuid NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    day date NOT NULL,
    book_balance bigint NOT NULL,
    open_lines bigint NOT NULL,
    open_entries bigint NOT NULL,
    opening_difference bigint NOT NULL,
    bank_balance bigint,
    bank_day date,
    evidence boolean NOT NULL,
    lines bigint NOT NULL,
    unmatched_lines bigint NOT NULL,
    unmatched_entries bigint NOT NULL,
    suggestions bigint NOT NULL,
    breaks bigint NOT NULL,
    lost bigint NOT NULL
);

COMMENT ON TABLE public.reconciliation_reports IS 'The balances and open items of an account after one reconciliation.';

ALTER TABLE public.reconciliation_reports ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.reconciliation_reports_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE public.refused_pins (
    digest text NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL
);

COMMENT ON TABLE public.refused_pins IS 'The hash of a PIN that the signing token has refused, so that it is not tried again.';

CREATE TABLE public.refused_slices (
    settlement_id uuid NOT NULL,
    beneficiary text NOT NULL
);

COMMENT ON TABLE public.refused_slices IS 'A payout that a bank has refused for compliance, so that further payouts to its beneficiary are reviewed.';

CREATE TABLE public.reseals (
    at bigint NOT NULL,
    reason text NOT NULL,
    former_seal text NOT NULL,
    public_key text NOT NULL,
    signature text NOT NULL
);

COMMENT ON TABLE public.reseals IS 'A node''s signed statement that the seals of that moment are valid although earlier ones differ.';

CREATE TABLE public.restored_accounts (
    account_id uuid NOT NULL,
    since timestamp with time zone NOT NULL,
    shown boolean DEFAULT false NOT NULL
);

COMMENT ON TABLE public.restored_accounts IS 'One of our bank accounts at the time of a restore, and whether a later statement has been reconciled.';

CREATE TABLE public.schema_migrations (
    number integer NOT NULL,
    name text NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL
);

COMMENT ON TABLE public.schema_migrations IS 'A migration that has been applied to this database.';

CREATE TABLE public.screening_contents (
    sha256 text NOT NULL,
    entries text NOT NULL
);

COMMENT ON TABLE public.screening_contents IS 'The entries of one version of a sanctions list, under their SHA-256.';

CREATE TABLE public.seal_accounts (
    account_id uuid NOT NULL,
    version bigint NOT NULL,
    balance bigint NOT NULL
)
WITH (fillfactor='70');

COMMENT ON TABLE public.seal_accounts IS 'The version and balance of an account at the end of the last sealed period.';

CREATE TABLE public.seal_balances (
    seal integer NOT NULL,
    account_id uuid NOT NULL,
    version_before bigint NOT NULL,
    balance_before bigint NOT NULL,
    version bigint NOT NULL,
    balance bigint NOT NULL
);

ALTER TABLE ONLY public.seal_balances REPLICA IDENTITY FULL;

COMMENT ON TABLE public.seal_balances IS 'The balances before and after a sealed period of an account that changed in it.';

CREATE TABLE public.seal_day_sums (
    ended timestamp with time zone NOT NULL,
    created timestamp with time zone NOT NULL,
    bank text NOT NULL,
    connector text NOT NULL,
    kind public.settlement_kind NOT NULL,
    flow public.settlement_flow NOT NULL,
    status public.settlement_status NOT NULL,
    outcome text NOT NULL,
    currency character(3) NOT NULL,
    count bigint NOT NULL,
    amount numeric NOT NULL,
    moved numeric NOT NULL,
    fees numeric NOT NULL
);

COMMENT ON TABLE public.seal_day_sums IS 'The count and sum of the payments that ended in sealed periods, by day.';

CREATE TABLE public.seal_movements (
    seal integer NOT NULL,
    minute timestamp with time zone NOT NULL,
    account_id uuid NOT NULL,
    last_version bigint NOT NULL,
    came_in numeric NOT NULL,
    went_out numeric NOT NULL,
    other numeric NOT NULL
);

ALTER TABLE ONLY public.seal_movements REPLICA IDENTITY FULL;

COMMENT ON TABLE public.seal_movements IS 'What came into and went out of a nostro account in one minute of a sealed period.';

CREATE TABLE public.seal_sums (
    ended timestamp with time zone NOT NULL,
    created timestamp with time zone NOT NULL,
    bank text NOT NULL,
    connector text NOT NULL,
    kind public.settlement_kind NOT NULL,
    flow public.settlement_flow NOT NULL,
    status public.settlement_status NOT NULL,
    outcome text NOT NULL,
    currency character(3) NOT NULL,
    count bigint NOT NULL,
    amount numeric NOT NULL,
    moved numeric NOT NULL,
    fees numeric NOT NULL
);

COMMENT ON TABLE public.seal_sums IS 'The count and sum of the payments that ended in sealed periods, in finer steps than days.';

CREATE TABLE public.search_blocks (
    after_id uuid NOT NULL,
    last_id uuid NOT NULL,
    terms integer[] NOT NULL
);
ALTER TABLE ONLY public.search_blocks ALTER COLUMN terms SET STORAGE PLAIN;

COMMENT ON TABLE public.search_blocks IS 'The search terms of a range of payments.';

CREATE VIEW public.settlement_atomic_operations AS
 SELECT settlement_transactions.id,
    (settlement_transactions.status)::text AS state,
    settlement_transactions.attempts,
    settlement_transactions.created_at,
    settlement_transactions.finalized_at
   FROM public.settlement_transactions;

CREATE TABLE public.settlement_keys (
    id uuid NOT NULL,
    idem_key text NOT NULL COLLATE pg_catalog."C",
    caller text NOT NULL
);

COMMENT ON TABLE public.settlement_keys IS 'The idempotency key of a payment, which is kept for ever and is unique across partitions.';

CREATE VIEW public.settlement_operation_checkpoints AS
 SELECT s.id AS settlement_id,
    c.name,
    c.at
   FROM public.settlement_transactions s,
    LATERAL ( VALUES ('Validation'::text,
                CASE
                    WHEN ((s.locked_at IS NOT NULL) OR (s.status = 'FAILED'::public.settlement_status)) THEN s.created_at
                    ELSE NULL::timestamp with time zone
                END), ('Lock'::text,s.locked_at), ('Transfer'::text,s.sent_at), ('Confirm'::text,s.confirmed_at), ('Finalize'::text,
                CASE
                    WHEN (s.status = 'COMPLETED'::public.settlement_status) THEN s.finalized_at
                    ELSE NULL::timestamp with time zone
                END)) c(name, at)
  WHERE (c.at IS NOT NULL);

CREATE VIEW public.settlement_postings AS
 SELECT s.id AS settlement_id,
    a.id AS account_id,
    public.posting_of(s.*, a.id) AS amount
   FROM public.settlement_transactions s,
    LATERAL ( VALUES (s.debit_account), (s.credit_account), (s.fee_account), (s.tax_account)) a(id)
  WHERE ((a.id IS NOT NULL) AND (public.posting_of(s.*, a.id) <> 0));

CREATE VIEW public.settlement_windows AS
 SELECT r.name,
    w.currency,
    w.method,
    w.zone,
    w.weekdays,
    w.calendar,
    w.effective_from,
    w.effective_to,
    w.sessions,
    r.version,
    r.changed_by,
    r.approved_by
   FROM ( SELECT DISTINCT ON (records.name) records.kind,
            records.name,
            records.version,
            records.state,
            records.value,
            records.valid_from,
            records.changed_by,
            records.approved_by,
            records.reason,
            records.at
           FROM public.records
          WHERE ((records.kind = 'window'::text) AND (records.state = 'in_force'::text))
          ORDER BY records.name, records.version DESC) r,
    LATERAL jsonb_to_record((r.value)::jsonb) w(currency character(3), method text, zone text, weekdays integer[], calendar text, effective_from date, effective_to date, sessions jsonb)
  WHERE (r.value IS NOT NULL);

CREATE TABLE public.stated_balances (
    account_id uuid NOT NULL,
    day date NOT NULL,
    at timestamp with time zone NOT NULL,
    balance bigint NOT NULL,
    answer text NOT NULL
);

COMMENT ON TABLE public.stated_balances IS 'The balance that an operator''s API has reported nearest to the end of a day.';

CREATE TABLE public.statement_fees (
    id bigint NOT NULL,
    account_id uuid NOT NULL,
    statement_id bigint NOT NULL,
    agreed boolean NOT NULL,
    fees bigint DEFAULT 0 NOT NULL,
    unbooked bigint DEFAULT 0 NOT NULL,
    unnamed bigint DEFAULT 0 NOT NULL,
    bookings bigint DEFAULT 0 NOT NULL
);

COMMENT ON TABLE public.statement_fees IS 'The fees of one statement that are booked together: the agreed ones, or the others.';

ALTER TABLE public.statement_fees ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.statement_fees_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE VIEW public.treasury_accounts AS
 SELECT a.id,
    a.bank AS bic,
    a.currency,
    a.external_id AS account_number,
    a.name,
    a.status,
    a.balance,
    a.held,
    GREATEST(a.created_at, ( SELECT max(events.at) AS max
           FROM public.events
          WHERE (events.subject = a.id)), ( SELECT max(ledger_entries.at) AS max
           FROM public.ledger_entries
          WHERE ((ledger_entries.account_id = a.id) AND (ledger_entries.version = a.version)))) AS updated_at
   FROM public.accounts a
  WHERE (a.kind = 'treasury'::text);

CREATE TABLE public.treasury_movements (
    seal integer NOT NULL,
    minute timestamp with time zone NOT NULL,
    account_id uuid NOT NULL,
    last_version bigint NOT NULL,
    came_in numeric NOT NULL,
    went_out numeric NOT NULL,
    other numeric NOT NULL
);

ALTER TABLE ONLY public.treasury_movements REPLICA IDENTITY FULL;

COMMENT ON TABLE public.treasury_movements IS 'What came into and went out of a treasury account in one minute of a sealed period.';

CREATE TABLE public.unknown_references (
    reference text NOT NULL COLLATE pg_catalog."C"
);

COMMENT ON TABLE public.unknown_references IS 'A reference of ours that a statement shows as paid although a restore has lost its payment.';

CREATE TABLE public.untrimmed_obligations (
    id text NOT NULL,
    stored text NOT NULL
);

COMMENT ON TABLE public.untrimmed_obligations IS 'An obligation id that an early release stored with blanks around it.';

CREATE VIEW public.vostro_accounts AS
 SELECT accounts.id,
    accounts.bank,
    accounts.currency,
    accounts.name,
    accounts.status,
    accounts.balance,
    accounts.held,
    accounts.floor
   FROM public.accounts
  WHERE (accounts.kind = 'vostro'::text);

CREATE TABLE public.webhook_deliveries (
    webhook uuid NOT NULL,
    number bigint NOT NULL,
    event uuid NOT NULL,
    event_at timestamp with time zone NOT NULL,
    type text NOT NULL,
    subject text NOT NULL,
    state text DEFAULT 'pending'::text NOT NULL,
    due_us bigint DEFAULT 0 NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    first_at timestamp with time zone,
    last_at timestamp with time zone,
    status integer DEFAULT 0 NOT NULL,
    error text DEFAULT ''::text NOT NULL,
    took_ms integer DEFAULT 0 NOT NULL,
    CONSTRAINT webhook_deliveries_state_check CHECK ((state = ANY (ARRAY['pending'::text, 'delivered'::text, 'failed'::text])))
);

COMMENT ON TABLE public.webhook_deliveries IS 'The delivery of one event to one webhook, with its attempts.';

ALTER TABLE public.webhook_deliveries ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.webhook_deliveries_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE public.webhooks (
    id uuid NOT NULL,
    participant text NOT NULL,
    url text NOT NULL,
    types text NOT NULL,
    description text NOT NULL,
    state text NOT NULL,
    salt text NOT NULL,
    former_salt text DEFAULT ''::text NOT NULL,
    former_ends_at timestamp with time zone,
    version bigint DEFAULT 1 NOT NULL,
    after_seq bigint NOT NULL,
    failing_since timestamp with time zone,
    created_by text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    created_with text DEFAULT ''::text NOT NULL,
    changed_with jsonb DEFAULT '{}'::jsonb NOT NULL,
    CONSTRAINT webhooks_state_check CHECK ((state = ANY (ARRAY['enabled'::text, 'disabled'::text, 'gone'::text, 'failed'::text, 'removed'::text])))
);

COMMENT ON TABLE public.webhooks IS 'A participant''s webhook with its address, its event types and its place in the event log.';

ALTER TABLE ONLY public.accounts
    ADD CONSTRAINT accounts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.archive_files
    ADD CONSTRAINT archive_files_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.archived_accounts
    ADD CONSTRAINT archived_accounts_pkey PRIMARY KEY (account_id);

ALTER TABLE ONLY public.archived_merchant_sums
    ADD CONSTRAINT archived_merchant_sums_pkey PRIMARY KEY (created, ended, bank, connector, kind, flow, status, outcome, currency);

ALTER TABLE ONLY public.archives
    ADD CONSTRAINT archives_pkey PRIMARY KEY (seal);

ALTER TABLE ONLY public.bank_connector_logs
    ADD CONSTRAINT bank_connector_logs_pkey PRIMARY KEY (connector, id);

ALTER TABLE ONLY public.bank_connector_secrets
    ADD CONSTRAINT bank_connector_secrets_pkey PRIMARY KEY (connector, setting);

ALTER TABLE ONLY public.bank_connectors_registry
    ADD CONSTRAINT bank_connectors_registry_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.bank_file_links
    ADD CONSTRAINT bank_file_links_pkey PRIMARY KEY (about, file_id);

ALTER TABLE ONLY public.bank_file_payments
    ADD CONSTRAINT bank_file_payments_pkey PRIMARY KEY (reference);

ALTER TABLE ONLY public.bank_files
    ADD CONSTRAINT bank_files_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.bank_statement_bytes
    ADD CONSTRAINT bank_statement_bytes_pkey PRIMARY KEY (file_hash, n);

ALTER TABLE ONLY public.bank_statement_lines
    ADD CONSTRAINT bank_statement_lines_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.bank_statement_parts
    ADD CONSTRAINT bank_statement_parts_pkey PRIMARY KEY (line, n);

ALTER TABLE ONLY public.bank_statement_problems
    ADD CONSTRAINT bank_statement_problems_pkey PRIMARY KEY (statement_id, n);

ALTER TABLE ONLY public.bank_statement_repeats
    ADD CONSTRAINT bank_statement_repeats_pkey PRIMARY KEY (line);

ALTER TABLE ONLY public.bank_statements
    ADD CONSTRAINT bank_statements_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.bank_statements_raw
    ADD CONSTRAINT bank_statements_raw_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.breaks
    ADD CONSTRAINT breaks_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.browser_sessions
    ADD CONSTRAINT browser_sessions_pkey PRIMARY KEY (session);

ALTER TABLE ONLY public.bulk_checks
    ADD CONSTRAINT bulk_checks_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.bulk_events
    ADD CONSTRAINT bulk_events_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.bulk_files
    ADD CONSTRAINT bulk_files_pkey PRIMARY KEY (job, n);

ALTER TABLE ONLY public.bulk_jobs
    ADD CONSTRAINT bulk_jobs_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.bulk_portions
    ADD CONSTRAINT bulk_portions_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.bulk_rows
    ADD CONSTRAINT bulk_rows_pkey PRIMARY KEY (job, n);

ALTER TABLE ONLY public.cluster_lease
    ADD CONSTRAINT cluster_lease_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY public.cluster_nodes
    ADD CONSTRAINT cluster_nodes_pkey PRIMARY KEY (address);

ALTER TABLE ONLY public.compensation_transactions
    ADD CONSTRAINT compensation_transactions_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.compensation_transactions
    ADD CONSTRAINT compensation_transactions_settlement_id_key UNIQUE (settlement_id);

ALTER TABLE ONLY public.connector_certifications
    ADD CONSTRAINT connector_certifications_pkey PRIMARY KEY (connector, at);

ALTER TABLE ONLY public.cover_proofs
    ADD CONSTRAINT cover_proofs_pkey PRIMARY KEY (day, version);

ALTER TABLE ONLY public.customer_wallets
    ADD CONSTRAINT customer_wallets_pkey PRIMARY KEY (account_id);

ALTER TABLE ONLY public.customers
    ADD CONSTRAINT customers_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.customers
    ADD CONSTRAINT customers_reference_key UNIQUE (reference);

ALTER TABLE ONLY public.daily_reports
    ADD CONSTRAINT daily_reports_pkey PRIMARY KEY (zone, date);

ALTER TABLE ONLY public.daily_sums
    ADD CONSTRAINT daily_sums_pkey PRIMARY KEY (client, purpose, currency);

ALTER TABLE ONLY public.day_sums
    ADD CONSTRAINT day_sums_pkey PRIMARY KEY (day, currency, kind, account_id);

ALTER TABLE ONLY public.environments
    ADD CONSTRAINT environments_pkey PRIMARY KEY (since);

ALTER TABLE ONLY public.fund_locks
    ADD CONSTRAINT fund_locks_pkey PRIMARY KEY (settlement_id);

ALTER TABLE public.settlement_transactions
    ADD CONSTRAINT has_a_status CHECK ((status <= 'ROLLED_BACK'::public.settlement_status)) NOT VALID;

ALTER TABLE ONLY public.history_partitions
    ADD CONSTRAINT history_partitions_pkey PRIMARY KEY (suffix);

ALTER TABLE ONLY public.hub_accounts
    ADD CONSTRAINT hub_accounts_pkey PRIMARY KEY (settlement, account);

ALTER TABLE ONLY public.hub_events
    ADD CONSTRAINT hub_events_notice_kind_key UNIQUE (notice, kind);

ALTER TABLE ONLY public.hub_events
    ADD CONSTRAINT hub_events_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.hub_evidence
    ADD CONSTRAINT hub_evidence_line_pays_key UNIQUE (line, pays);

ALTER TABLE ONLY public.hub_evidence
    ADD CONSTRAINT hub_evidence_pkey PRIMARY KEY (notice_id);

ALTER TABLE ONLY public.hub_notices
    ADD CONSTRAINT hub_notices_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.hub_settlements
    ADD CONSTRAINT hub_settlements_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.hub_steps
    ADD CONSTRAINT hub_steps_pkey PRIMARY KEY (settlement, number);

ALTER TABLE ONLY public.incidents
    ADD CONSTRAINT incidents_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.jobs
    ADD CONSTRAINT jobs_pkey PRIMARY KEY (name);

ALTER TABLE ONLY public.journal_entries
    ADD CONSTRAINT journal_entries_caller_idem_key_key UNIQUE (caller, idem_key);

ALTER TABLE ONLY public.journal_entries
    ADD CONSTRAINT journal_entries_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.ledger_writers
    ADD CONSTRAINT ledger_writers_pkey PRIMARY KEY (writer);

ALTER TABLE ONLY public.lost_payments
    ADD CONSTRAINT lost_payments_pkey PRIMARY KEY (reference, connector, payee, amount);

ALTER TABLE ONLY public.manual_lines
    ADD CONSTRAINT manual_lines_entry_account_id_key UNIQUE (entry, account_id);

ALTER TABLE ONLY public.manual_lines
    ADD CONSTRAINT manual_lines_pkey PRIMARY KEY (journal_id, account_id);

ALTER TABLE ONLY public.merchant_dues
    ADD CONSTRAINT merchant_dues_pkey PRIMARY KEY (account);

ALTER TABLE ONLY public.merchant_settlements
    ADD CONSTRAINT merchant_settlements_account_number_key UNIQUE (account, number);

ALTER TABLE ONLY public.merchant_settlements
    ADD CONSTRAINT merchant_settlements_pkey PRIMARY KEY (payout);

ALTER TABLE ONLY public.nats_places
    ADD CONSTRAINT nats_places_pkey PRIMARY KEY (stream);

ALTER TABLE ONLY public.netted_obligations
    ADD CONSTRAINT netted_obligations_pkey PRIMARY KEY (obligation_id, from_bank, to_bank);

ALTER TABLE ONLY public.netting_runs
    ADD CONSTRAINT netting_runs_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.netting_runs
    ADD CONSTRAINT netting_runs_reference_key UNIQUE (reference);

ALTER TABLE ONLY public.nettings
    ADD CONSTRAINT nettings_caller_idem_key_key UNIQUE (caller, idem_key);

ALTER TABLE ONLY public.nettings
    ADD CONSTRAINT nettings_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.operator_actions
    ADD CONSTRAINT operator_actions_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.own_transfers
    ADD CONSTRAINT own_transfers_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.payees
    ADD CONSTRAINT payees_pkey PRIMARY KEY (account, payee, name);

ALTER TABLE ONLY public.payment_facts
    ADD CONSTRAINT payment_facts_pkey PRIMARY KEY (settlement_id, n);

ALTER TABLE ONLY public.rail_answers
    ADD CONSTRAINT rail_answers_pkey PRIMARY KEY (request);

ALTER TABLE ONLY public.rail_feeds
    ADD CONSTRAINT rail_feeds_pkey PRIMARY KEY (account);

ALTER TABLE ONLY public.rail_recalls
    ADD CONSTRAINT rail_recalls_pkey PRIMARY KEY (action);

ALTER TABLE ONLY public.reconciled_accounts
    ADD CONSTRAINT reconciled_accounts_pkey PRIMARY KEY (account_id);

ALTER TABLE ONLY public.reconciliation_matches
    ADD CONSTRAINT reconciliation_matches_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.reconciliation_open_items
    ADD CONSTRAINT reconciliation_open_items_pkey PRIMARY KEY (account_id, is_line, id);

ALTER TABLE ONLY public.reconciliation_reports
    ADD CONSTRAINT reconciliation_reports_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.records
    ADD CONSTRAINT records_pkey PRIMARY KEY (kind, name, version);

ALTER TABLE ONLY public.refused_pins
    ADD CONSTRAINT refused_pins_pkey PRIMARY KEY (digest);

ALTER TABLE ONLY public.refused_slices
    ADD CONSTRAINT refused_slices_pkey PRIMARY KEY (settlement_id);

ALTER TABLE ONLY public.reseals
    ADD CONSTRAINT reseals_pkey PRIMARY KEY (at);

ALTER TABLE ONLY public.restored_accounts
    ADD CONSTRAINT restored_accounts_pkey PRIMARY KEY (account_id);

ALTER TABLE ONLY public.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (number);

ALTER TABLE ONLY public.screening_contents
    ADD CONSTRAINT screening_contents_pkey PRIMARY KEY (sha256);

ALTER TABLE ONLY public.seal_accounts
    ADD CONSTRAINT seal_accounts_pkey PRIMARY KEY (account_id);

ALTER TABLE ONLY public.seal_day_sums
    ADD CONSTRAINT seal_day_sums_pkey PRIMARY KEY (ended, created, bank, connector, kind, flow, status, outcome, currency);

ALTER TABLE ONLY public.seal_sums
    ADD CONSTRAINT seal_sums_pkey PRIMARY KEY (ended, created, bank, connector, kind, flow, status, outcome, currency);

ALTER TABLE ONLY public.seals
    ADD CONSTRAINT seals_pkey PRIMARY KEY (number);

ALTER TABLE ONLY public.search_blocks
    ADD CONSTRAINT search_blocks_pkey PRIMARY KEY (last_id);

ALTER TABLE ONLY public.settlement_attempts
    ADD CONSTRAINT settlement_attempts_pkey PRIMARY KEY (settlement_id, n);

ALTER TABLE ONLY public.settlement_transactions
    ADD CONSTRAINT settlement_transactions_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.stated_balances
    ADD CONSTRAINT stated_balances_pkey PRIMARY KEY (account_id, day);

ALTER TABLE ONLY public.statement_fees
    ADD CONSTRAINT statement_fees_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.unknown_references
    ADD CONSTRAINT unknown_references_pkey PRIMARY KEY (reference);

ALTER TABLE ONLY public.untrimmed_obligations
    ADD CONSTRAINT untrimmed_obligations_pkey PRIMARY KEY (id, stored);

ALTER TABLE ONLY public.webhook_deliveries
    ADD CONSTRAINT webhook_deliveries_pkey PRIMARY KEY (webhook, number);

ALTER TABLE ONLY public.webhooks
    ADD CONSTRAINT webhooks_pkey PRIMARY KEY (id);

CREATE INDEX abandoned_collections ON ONLY public.settlement_transactions USING btree (finalized_at) WHERE ((status = 'ROLLED_BACK'::public.settlement_status) AND (kind = 'collection'::public.settlement_kind) AND (last_outcome = 'accepted'::text));

CREATE INDEX accounts_by_bank ON public.accounts USING btree (bank) WHERE (bank <> ''::text);

CREATE INDEX accounts_by_name ON public.accounts USING gin (public.name_words(name)) WHERE (name <> ''::text);

CREATE INDEX accounts_of_banks ON public.accounts USING btree (kind, id) WHERE (kind = ANY (ARRAY['nostro'::text, 'vostro'::text]));

CREATE INDEX accounts_of_owner ON public.accounts USING btree (owner, id) WHERE (owner <> ''::text);

CREATE INDEX approved_recalls ON public.operator_actions USING btree (approved_at) WHERE ((kind = 'recall'::text) AND (state = 'approved'::text));

CREATE INDEX archived_fund_locks ON ONLY public.fund_locks_archive USING btree (settlement_id);

CREATE INDEX archived_obligations_hashtextextended_idx ON public.archived_obligations USING btree (hashtextextended(obligation_id, (0)::bigint));

CREATE INDEX balances_of_seal ON public.seal_balances USING btree (seal);

CREATE INDEX blocks_of_term ON public.search_blocks USING gin (terms);

CREATE INDEX breaks_of_account ON public.breaks USING btree (account_id) WHERE (account_id IS NOT NULL);

CREATE INDEX breaks_of_settlement ON public.breaks USING btree (settlement_id);

CREATE INDEX bulk_jobs_of_account ON public.bulk_jobs USING btree (account, approved_at) WHERE (approved_by <> ''::text);

CREATE INDEX checks_of_a_job ON public.bulk_checks USING btree (job);

CREATE INDEX cleared_breaks ON public.breaks USING btree (cleared_at) WHERE (cleared_at IS NOT NULL);

CREATE INDEX collections_at_rail ON ONLY public.settlement_transactions USING btree (bank_reference) WHERE ((kind = 'collection'::public.settlement_kind) AND (payer_msisdn IS NULL) AND (flow <> 'bank_collection'::public.settlement_flow));

CREATE INDEX compliance_orders ON ONLY public.settlement_transactions USING btree (id) WHERE (waiting = 'compliance'::public.settlement_waiting);

CREATE INDEX credits_in_suspense ON public.breaks USING btree (currency) WHERE (in_suspense > 0);

CREATE INDEX credits_set_aside ON public.breaks USING btree (reference) WHERE ((posting > 0) AND (settlement_id IS NULL));

CREATE INDEX decided_by_people ON public.operator_actions USING btree (approved_at) WHERE ((kind = 'resolve'::text) AND (state = 'approved'::text));

CREATE INDEX entries_taken_back ON public.reconciliation_open_items USING btree (account_id) WHERE taken_back;

CREATE INDEX equal_payouts ON ONLY public.settlement_transactions USING btree (hashtextextended((obligation_id || payee_party), (0)::bigint)) WHERE ((payout IS NOT NULL) AND (obligation_id <> ''::text));

CREATE INDEX events_of_people ON ONLY public.events USING btree (stream, seq) WHERE (kind !~~ 'settlement%'::text);

CREATE INDEX events_of_subject ON ONLY public.events USING btree (subject, seq);

CREATE INDEX exchanges_of_a_settlement ON public.bank_connector_logs USING btree (settlement_id) WHERE (settlement_id IS NOT NULL);

CREATE INDEX exchanges_of_no_settlement ON public.bank_connector_logs USING btree (connector, id) WHERE (settlement_id IS NULL);

CREATE INDEX facts_of_journal ON public.payment_facts USING btree (journal_id) WHERE (journal_id IS NOT NULL);

CREATE INDEX failed_deliveries ON public.webhook_deliveries USING btree (webhook, number) WHERE (state = 'failed'::text);

CREATE INDEX failed_lines ON public.bank_statement_lines USING btree (hashtext(bank_reference)) WHERE (status = 'information'::text);

CREATE INDEX fee_and_cost_accounts ON public.accounts USING btree (kind, currency, id) WHERE (kind = ANY (ARRAY['fee'::text, 'cost'::text]));

CREATE INDEX fees_of_payment ON public.reconciliation_matches USING btree (fee_of) WHERE (fee_of IS NOT NULL);

CREATE INDEX fees_of_statement ON public.statement_fees USING btree (statement_id);

CREATE INDEX files_by_short_id ON public.bank_files USING btree ("left"(message_id, 16)) WHERE (NOT incoming);

CREATE INDEX files_of_participant ON public.bulk_jobs USING btree (uploaded_for, id) WHERE (uploaded_for <> ''::text);

CREATE INDEX files_to_accept ON public.bank_statements_raw USING btree (id) WHERE (standing = ANY (ARRAY['unconfirmed'::text, 'faulty'::text]));

CREATE INDEX files_to_ask_about ON public.bank_files USING btree (connector, asked_at) WHERE (asked_at IS NOT NULL);

CREATE INDEX first_statements ON public.bank_statements USING btree (account_id, first_day) WHERE (stage <> 'apart'::text);

CREATE INDEX followers ON ONLY public.settlement_transactions USING btree (parent) WHERE (parent IS NOT NULL);

CREATE INDEX fundings_of_any_account ON public.journal_entries USING btree (public.letters_of(reference)) WHERE (reference <> ''::text);

CREATE INDEX fundings_of_reference ON public.journal_entries USING btree (account_id, public.letters_of(reference)) WHERE (reference <> ''::text);

CREATE INDEX items_of_job ON ONLY public.settlement_transactions USING btree (job, id) WHERE (job IS NOT NULL);

CREATE INDEX journals_of_break ON public.journal_entries USING btree (for_break) WHERE (for_break IS NOT NULL);

CREATE INDEX journals_of_settlement ON public.journal_entries USING btree (for_settlement) WHERE (for_settlement IS NOT NULL);

CREATE INDEX later_tries ON ONLY public.settlement_transactions USING btree (first_try) WHERE (first_try IS NOT NULL);

CREATE INDEX left_late ON ONLY public.settlement_transactions USING btree (locked_at) WHERE ((locked_at - created_at) > '00:01:00'::interval);

CREATE INDEX lines_of_reference ON public.bank_statement_lines USING btree (hashtext("left"(keys, 16))) WHERE ours;

CREATE INDEX lines_that_take_back ON public.bank_statement_lines USING btree (minor) WHERE (takes_back AND (NOT ours));

CREATE INDEX links_of_file ON public.bank_file_links USING btree (file_id);

CREATE INDEX losses_in_suspense ON public.breaks USING btree (currency) WHERE (in_suspense < 0);

CREATE INDEX lost_payments_of_a_kind ON public.lost_payments USING btree (kind);

CREATE INDEX match_of_line ON public.reconciliation_matches USING btree ((lines[1]));

CREATE INDEX matches_of_several_lines ON public.reconciliation_matches USING gin (lines) WHERE (cardinality(lines) > 1);

CREATE INDEX matches_over_night ON public.reconciliation_matches USING btree (account_id, last_day) WHERE (first_day < last_day);

CREATE INDEX matches_to_remember ON public.reconciliation_matches USING btree (account_id, id) WHERE ((state <> 'matched'::text) OR (reason = 'opening'::text));

CREATE INDEX matches_with_fees ON public.reconciliation_matches USING btree (account_id, last_day) WHERE (fee IS NOT NULL);

CREATE INDEX movements_by_minute ON public.seal_movements USING btree (minute);

CREATE INDEX new_statements ON public.bank_statements USING btree (account_id) WHERE (stage = 'new'::text);

CREATE INDEX notices_of_settlement ON public.hub_notices USING btree (settlement);

CREATE UNIQUE INDEX one_clearing_per_currency ON public.accounts USING btree (currency) WHERE ((kind = 'clearing'::text) AND (bank = ''::text));

CREATE UNIQUE INDEX one_debt_per_wallet ON public.accounts USING btree (external_id) WHERE (kind = 'debt'::text);

CREATE UNIQUE INDEX one_default_nostro ON public.accounts USING btree (currency) WHERE ((kind = 'nostro'::text) AND is_default);

CREATE UNIQUE INDEX one_file_per_content ON public.bank_files USING btree (connector, sha256) WHERE incoming;

CREATE UNIQUE INDEX one_file_per_message ON public.bank_files USING btree (message_id) WHERE (NOT incoming);

CREATE UNIQUE INDEX one_funding_per_reference ON public.journal_entries USING btree (account_id, reference) WHERE (reference <> ''::text);

CREATE UNIQUE INDEX one_import_per_file ON public.bank_statements_raw USING btree (file_hash, ((fetched_from <> ''::text))) WHERE (standing <> 'withdrawn'::text);

CREATE UNIQUE INDEX one_notice_per_reference ON public.hub_notices USING btree (participant, reference) WHERE (verdict <> 'refused'::text);

CREATE UNIQUE INDEX one_open_break ON public.breaks USING btree (kind, subject_id) WHERE (state = 'open'::text);

CREATE UNIQUE INDEX one_open_incident ON public.incidents USING btree (connector) WHERE (closed_at IS NULL);

CREATE UNIQUE INDEX one_pending_action ON public.operator_actions USING btree (settlement_id) WHERE (state = 'pending'::text);

CREATE UNIQUE INDEX one_transit_per_currency ON public.accounts USING btree (currency) WHERE (kind = 'transit'::text);

CREATE UNIQUE INDEX one_vostro_per_bank ON public.accounts USING btree (bank, currency) WHERE (kind = 'vostro'::text);

CREATE UNIQUE INDEX one_wallet_per_phone ON public.accounts USING btree (msisdn, currency) WHERE (kind = 'wallet'::text);

CREATE INDEX open_breaks ON public.breaks USING btree (settlement_id) WHERE (state = 'open'::text);

CREATE INDEX open_hub_settlements ON public.hub_settlements USING btree (id) WHERE (state <> ALL (ARRAY['SETTLED'::text, 'ABORTED'::text]));

CREATE INDEX open_netting_runs ON public.netting_runs USING btree (id) WHERE (state <> 'ended'::text);

CREATE INDEX open_settlements ON ONLY public.settlement_transactions USING btree (id) WHERE (status = ANY (ARRAY['PENDING'::public.settlement_status, 'VALIDATING'::public.settlement_status, 'FUNDS_LOCKED'::public.settlement_status, 'EXECUTING'::public.settlement_status, 'CONFIRMING'::public.settlement_status]));

CREATE INDEX own_transfers_not_ended ON public.own_transfers USING btree (id) WHERE ((ended_at IS NULL) AND (archived_sum IS NULL));

CREATE INDEX parts_of_payment ON public.bank_statement_parts USING btree (settlement_id);

CREATE INDEX payees_by_name ON public.payees USING gin (public.name_words(name));

CREATE INDEX payments ON ONLY public.settlement_transactions USING btree (id) WHERE ((parent IS NULL) AND ((payer_msisdn IS NOT NULL) OR (payee_msisdn IS NOT NULL) OR (payee_party IS NOT NULL) OR ((kind = 'collection'::public.settlement_kind) AND (flow <> 'bank_collection'::public.settlement_flow))));

CREATE INDEX payments_of_file ON public.bank_file_payments USING btree (file_id);

CREATE INDEX payments_of_payee ON ONLY public.settlement_transactions USING btree (payee_msisdn, id) WHERE (payee_msisdn IS NOT NULL);

CREATE INDEX payments_of_payer ON ONLY public.settlement_transactions USING btree (payer_msisdn, id) WHERE (payer_msisdn IS NOT NULL);

CREATE INDEX payouts_of_account ON ONLY public.settlement_transactions USING btree (own_account, id) WHERE ((payout IS NOT NULL) AND (job IS NULL));

CREATE INDEX pending_deliveries ON public.webhook_deliveries USING btree (webhook, due_us, number) WHERE (state = 'pending'::text);

CREATE INDEX rare_matches ON public.reconciliation_matches USING btree (account_id, last_day) WHERE (reason = ANY (ARRAY['netting'::text, 'given_back'::text]));

CREATE INDEX refunds ON ONLY public.settlement_transactions USING btree (id) WHERE ((parent IS NOT NULL) AND (kind = ANY (ARRAY['refund'::public.settlement_kind, 'repayment'::public.settlement_kind, 'collection'::public.settlement_kind])));

CREATE INDEX repeats_of_line ON public.bank_statement_repeats USING btree (first);

CREATE INDEX reports_of_account ON public.reconciliation_reports USING btree (account_id, id);

CREATE INDEX returned_slices ON ONLY public.settlement_transactions USING btree (id) WHERE ((payout IS NOT NULL) AND (returned <> 0));

CREATE INDEX returns_by_time ON public.payment_facts USING btree (at) WHERE (kind = 'credited'::text);

CREATE INDEX rolled_back ON ONLY public.settlement_transactions USING btree (finalized_at) WHERE (status = 'ROLLED_BACK'::public.settlement_status);

CREATE INDEX running_bulk_jobs ON public.bulk_jobs USING btree (id) WHERE (state = ANY (ARRAY['CHECKING'::text, 'APPROVED'::text, 'RUNNING'::text]));

CREATE INDEX seal_day_sums_created_idx ON public.seal_day_sums USING btree (created);

CREATE INDEX seal_sums_created_idx ON public.seal_sums USING btree (created);

CREATE INDEX seals_by_check ON public.seals USING btree (checked_at);

CREATE INDEX seals_by_event ON public.seals USING btree (last_seq);

CREATE INDEX seals_by_key ON public.seals USING btree (public_key);

CREATE UNIQUE INDEX settlement_idempotency ON public.settlement_keys USING btree (idem_key, caller);

ALTER TABLE ONLY public.settlement_keys REPLICA IDENTITY USING INDEX settlement_idempotency;

CREATE INDEX settlements_of_merchant ON public.merchant_settlements USING btree (merchant, payout);

CREATE INDEX settlements_of_obligation ON ONLY public.settlement_transactions USING btree (hashtextextended(obligation_id, (0)::bigint));

CREATE INDEX settlements_of_owners ON ONLY public.settlement_transactions USING btree (id, owner, payee_owner) WHERE ((owner <> ''::text) OR (payee_owner <> ''::text));

CREATE INDEX slices_of_payout ON ONLY public.settlement_transactions USING btree (payout) WHERE (payout IS NOT NULL);

CREATE INDEX statements_of_account ON public.bank_statements USING btree (account_id, last_day);

CREATE INDEX statements_of_file ON public.bank_statements USING btree (file_id);

CREATE INDEX suspense_accounts ON public.accounts USING btree (currency) WHERE (kind = 'suspense'::text);

CREATE INDEX treasury_accounts_by_id ON public.accounts USING btree (id) WHERE (kind = 'treasury'::text);

CREATE INDEX treasury_movements_minute_idx ON public.treasury_movements USING btree (minute);

CREATE INDEX unbooked_fees ON public.statement_fees USING btree (account_id) WHERE (unbooked <> 0);

CREATE INDEX undelivered_files ON public.bank_files USING btree (connector, id) WHERE (state = ANY (ARRAY['written'::text, 'in_doubt'::text]));

CREATE INDEX unknown_settlements ON ONLY public.settlement_transactions USING btree (unknown_since) WHERE (unknown_since IS NOT NULL);

CREATE INDEX unpaid_items_of_job ON ONLY public.settlement_transactions USING btree (job) WHERE ((job IS NOT NULL) AND ((status = ANY (ARRAY['FAILED'::public.settlement_status, 'ROLLED_BACK'::public.settlement_status])) OR (compensated_by IS NOT NULL) OR (returned <> 0)));

CREATE INDEX unpaid_settlements ON ONLY public.settlement_transactions USING btree (id) WHERE (status = ANY (ARRAY['FAILED'::public.settlement_status, 'ROLLED_BACK'::public.settlement_status]));

CREATE INDEX wallets_of_customer ON public.customer_wallets USING btree (customer_id);

CREATE INDEX webhooks_of_participant ON public.webhooks USING btree (participant, id) WHERE (state <> 'removed'::text);

CREATE INDEX wrong_bulk_rows ON public.bulk_rows USING btree (job, n) WHERE (errors <> ''::text);

CREATE TRIGGER account_is_valid AFTER INSERT OR UPDATE OF kind, status, bank, floor, low_threshold, high_threshold ON public.accounts FOR EACH ROW WHEN (((new.kind <> ALL (ARRAY['nostro'::text, 'vostro'::text, 'wallet'::text, 'treasury'::text, 'fee'::text, 'suspense'::text, 'clearing'::text, 'transit'::text, 'debt'::text, 'own_transit'::text, 'cost'::text, 'income'::text, 'tax'::text, 'equity'::text])) OR (new.status <> ALL (ARRAY['open'::text, 'closed'::text])) OR ((new.kind = ANY (ARRAY['nostro'::text, 'vostro'::text])) AND (new.bank = ''::text)) OR ((new.floor <> '-9223372036854775808'::bigint) AND ((new.floor < '-4000000000000000000'::bigint) OR (new.floor > '4000000000000000000'::bigint))) OR (new.low_threshold > new.high_threshold))) EXECUTE FUNCTION public.refuse_row();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE ON public.archived_obligations FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE ON public.archives FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE ON public.bank_statement_bytes FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER append_only BEFORE DELETE ON public.bank_statement_lines FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE OF id, file_hash, file_name, file_size, fetched_from, imported_by, imported_at, object, object_version, columns ON public.bank_statements_raw FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE ON public.connector_certifications FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE ON public.cover_proofs FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE ON public.environments FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE ON public.events FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE ON public.hub_notices FOR EACH ROW EXECUTE FUNCTION public.refuse_other_notice();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE ON public.ledger_entries FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE ON public.manual_lines FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER append_only BEFORE UPDATE ON public.payment_facts FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE ON public.records FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE ON public.reseals FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE ON public.screening_contents FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER append_only BEFORE DELETE OR UPDATE ON public.settlement_keys FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER bank_is_a_bic AFTER INSERT OR UPDATE OF bank ON public.accounts FOR EACH ROW EXECUTE FUNCTION public.bank_is_a_bic();

CREATE TRIGGER follows_the_transitions AFTER UPDATE OF status ON public.settlement_transactions FOR EACH ROW WHEN (((new.status <> old.status) AND
        CASE
            WHEN (old.status = ANY (ARRAY['PENDING'::public.settlement_status, 'VALIDATING'::public.settlement_status])) THEN false
            WHEN (old.status = ANY (ARRAY['COMPLETED'::public.settlement_status, 'FAILED'::public.settlement_status])) THEN true
            WHEN (old.status = 'ROLLED_BACK'::public.settlement_status) THEN (new.status <> 'COMPLETED'::public.settlement_status)
            ELSE (new.status = ANY (ARRAY['PENDING'::public.settlement_status, 'VALIDATING'::public.settlement_status, 'FAILED'::public.settlement_status]))
        END)) EXECUTE FUNCTION public.refuse_row();

CREATE TRIGGER keep_updated_at BEFORE UPDATE ON public.bank_connector_secrets FOR EACH ROW EXECUTE FUNCTION public.set_updated_at();

CREATE TRIGGER keep_updated_at BEFORE UPDATE ON public.bank_connectors_registry FOR EACH ROW EXECUTE FUNCTION public.set_updated_at();

CREATE TRIGGER keep_updated_at BEFORE UPDATE ON public.bank_statements_raw FOR EACH ROW EXECUTE FUNCTION public.set_updated_at();

CREATE TRIGGER one_settlement_per_key AFTER INSERT ON public.settlement_transactions REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.guard_new_settlements();

CREATE TRIGGER read_only INSTEAD OF INSERT OR DELETE OR UPDATE ON public.payout_slices FOR EACH ROW EXECUTE FUNCTION public.refuse_slice();

CREATE TRIGGER reading_stays BEFORE UPDATE OF reading ON public.bank_statements_raw FOR EACH ROW EXECUTE FUNCTION public.refuse_change();

CREATE TRIGGER sums_go_with_seals AFTER TRUNCATE ON public.seals FOR EACH STATEMENT EXECUTE FUNCTION public.forget_day_sums();

ALTER TABLE ONLY public.bank_connector_secrets
    ADD CONSTRAINT bank_connector_secrets_connector_fkey FOREIGN KEY (connector) REFERENCES public.bank_connectors_registry(name);

ALTER TABLE ONLY public.customer_wallets
    ADD CONSTRAINT customer_wallets_customer_id_fkey FOREIGN KEY (customer_id) REFERENCES public.customers(id);

ALTER TABLE ONLY public.netting_runs
    ADD CONSTRAINT netting_runs_id_fkey FOREIGN KEY (id) REFERENCES public.nettings(id);
