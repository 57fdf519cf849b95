-- One number can have wallets at several providers, so an order may name the one that it means.

alter table settlement_transactions
  add column payer_provider text not null default '',
  add column payee_provider text not null default '',
  add column provider_reference text not null default '';

comment on column settlement_transactions.payer_provider is 'The provider of the payer''s mobile wallet, if the order names one.';
comment on column settlement_transactions.payee_provider is 'The provider of the payee''s mobile wallet, if the order names one.';
comment on column settlement_transactions.provider_reference is 'Behind an aggregator, the provider''s own id of the payment.';
