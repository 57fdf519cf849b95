-- How a sheet was read, and what tells two lines apart. Rows from before have none of it.

alter table bank_statements_raw add column reading text not null default '';  -- JSON: SheetReading, without its columns
create trigger reading_stays before update of reading on bank_statements_raw for each row execute function refuse_change();

alter table bank_statements add column credit_count bigint, add column debit_count bigint;  -- of the booked lines

alter table bank_statement_lines
  add column time       text not null default '',  -- HH:MM
  add column may_repeat bigint;                    -- an earlier line that it can be, or not
create index failed_lines on bank_statement_lines (hashtext(bank_reference)) where status = 'information';

alter table reconciliation_open_items add column taken_back boolean not null default false;  -- OpenItem
create index entries_taken_back on reconciliation_open_items (account_id) where taken_back;
