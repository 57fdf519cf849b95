-- For the list of refunds, and for the outcome of each file in a list. Both indexes have few rows.
create index refunds on settlement_transactions (id) where parent is not null and kind in ('refund','repayment','collection');
create index unpaid_items_of_job on settlement_transactions (job)
  where job is not null and (status in ('FAILED','ROLLED_BACK') or compensated_by is not null or returned <> 0);
