-- After a restore, a pending debit may be a lost payment. Nothing that is stored changes.
create index pending_debits on bank_statement_lines (statement_id) where status = 'pending' and amount < 0;
