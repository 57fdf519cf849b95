-- A token locks after a few wrong PINs, so no node tries one that any node has tried.

create table refused_pins (
  digest text primary key,  -- an HMAC of the token's label and the PIN, under SECRET_KEY
  at     timestamptz not null default now()
);
