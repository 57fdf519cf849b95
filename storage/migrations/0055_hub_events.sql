-- Events of the hub's settlements that are not in the hash chain yet. Only the ledger writer appends to the chain. So an
-- event is inserted here together with its change, and deleted when it is found in the chain.
create table hub_events (
  id          bigint  generated always as identity primary key,
  settlement  bigint  not null,
  kind        text    not null,
  payload     text    not null,  -- a JSON object
  notice      uuid,              -- that it is about
  conflict    boolean not null,  -- this notice contradicts an earlier one, and opens a break
  after_seq   bigint  not null,  -- the end of the chain when it was inserted
  unique (notice, kind)
);
