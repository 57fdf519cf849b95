-- The holds of a page end at nearly the same time. If all their new versions fit into that page, the index does not change.
alter table fund_locks set (fillfactor = 45);

-- With a trigger that runs before an update, the server first locks each row, also if only the balance changes.
drop trigger bank_is_a_bic on accounts;
create trigger bank_is_a_bic after insert or update of bank on accounts
  for each row execute function bank_is_a_bic();
