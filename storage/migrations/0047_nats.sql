-- How far the event log has gone to each stream of NATS.
create table nats_places (
  stream   text primary key,
  event    bigint not null,  -- the last one that the stream has acknowledged
  message  bigint not null,  -- its number there
  round    integer not null  -- how often people have had events sent again
);
