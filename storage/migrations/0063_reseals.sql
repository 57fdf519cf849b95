-- Seals from before keep their form, and so stay valid. Form 2 also covers the payee's account and the obligation.
alter table seals add column form smallint not null default 1;

-- A node's signed word that the seals of that moment count, whatever nodes have seen before.
create table reseals (
  at          bigint primary key,  -- microseconds
  reason      text not null,
  former_seal text not null,       -- the newest one that the node had seen
  public_key  text not null,
  signature   text not null
);
create trigger append_only before update or delete on reseals for each row execute function refuse_change();
