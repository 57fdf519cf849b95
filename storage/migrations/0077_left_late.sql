-- The rules against fraud count an order that has waited from when it left. A start finds these orders here,
-- however old they are. Nothing that is stored changes.
create index left_late on settlement_transactions (locked_at) where locked_at - created_at > interval '1 minute';
