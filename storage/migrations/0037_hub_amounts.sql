-- A hub has four decimals in every currency, and may have currencies that settled does not know. Before: a settlement
-- with such an account could not be read, so no row has one. After: `net` is the nearest amount that can be paid.

alter table hub_accounts
  add column rest           integer not null default 0,   -- what the hub has beyond net, in ten-thousandths of a major unit
  add column unknown_amount text    not null default '';  -- in the place of net, if settled does not know the currency
