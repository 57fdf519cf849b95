-- When `settlectl backup` has last read the ledger whole. Rows from before do not know.

alter table installation add column backed_up_at timestamptz;

-- They are read every few seconds, among millions of wallets.
create index suspense_accounts on accounts (currency) where kind = 'suspense';
