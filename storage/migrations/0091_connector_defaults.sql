-- A rest_bank now always sends the payee, and has no default for "not found". Two things must outlast that:
-- the body of a payment that its bank may have already, and a default that an approver was shown.

alter table bank_connectors_registry
  alter column notfound_final_after drop not null,
  add column sent_without_payee text[] not null default '{}',
  add column version_with_default bigint not null default 0;

comment on column bank_connectors_registry.sent_without_payee is 'The references of payments that an earlier release has sent without their payee. A resend has the same body.';
comment on column bank_connectors_registry.version_with_default is 'The version of the connector''s record whose approver was shown 30 s as the default for "not found".';

-- An empty config is from a release that never sent a payee.
update bank_connectors_registry r
set sent_without_payee = array(
  select reference from settlement_transactions
  where connector = r.name and status in ('FUNDS_LOCKED', 'EXECUTING', 'CONFIRMING') and attempts > 0)
where type = 'rest_bank' and (config = '{}' or config ->> 'sends_beneficiary' = 'false');

-- The first release that showed defaults to the approver is the one that brought migration 88.
update bank_connectors_registry r
set version_with_default = (
  select coalesce(max(version), 0) from records
  where kind = 'connector' and name = r.name and state = 'in_force'
    and at >= (select m.at from schema_migrations m where m.number = 88))
where type = 'rest_bank';
