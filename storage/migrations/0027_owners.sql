-- A wallet may belong to a participant, such as a merchant. Its clients pay from it and see its payments.
alter table accounts add column owner text not null default '';  -- empty: the house
create index accounts_of_owner on accounts (owner, id) where owner <> '';

alter table settlement_transactions
  add column owner text not null default '',        -- the participant whose transfer or payment it is
  add column payee_owner text not null default '';  -- the owner of the wallet that gets a transfer
create index settlements_of_owners on settlement_transactions (id, owner, payee_owner)
  where owner <> '' or payee_owner <> '';
