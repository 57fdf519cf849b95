-- Indexes for the lists' filters that cost an order next to nothing.
--
-- Before: searches for an obligation, a bank, a currency or an order that failed read the whole table of settlements.
-- After: they read the few pages that may hold such rows.
--
-- Not one B-tree for each filter: a single one on obligation_id made a settlement's row a quarter dearer to write. This
-- index notes for each 16 pages of the table which values may stand there (a Bloom filter), once they are full:
-- at each VACUUM, and before a search (storage/pg_settlement_search.cpp). 4 MB for a million settlements.
create index settlement_search on settlement_transactions using brin (
  obligation_id text_bloom_ops,
  from_bank text_bloom_ops (n_distinct_per_range = 64),
  to_bank text_bloom_ops (n_distinct_per_range = 64),
  currency bpchar_bloom_ops (n_distinct_per_range = 16)
) with (pages_per_range = 16);

-- Few of many. Those that are COMPLETED are found anywhere, and those in flight by open_settlements.
create index unpaid_settlements on settlement_transactions (id) where status in ('FAILED','ROLLED_BACK');
