-- `find` asks for the accounts of a bank with each text. Without this it reads all accounts, with their dead rows.
create index accounts_by_bank on accounts (bank) where bank <> '';
