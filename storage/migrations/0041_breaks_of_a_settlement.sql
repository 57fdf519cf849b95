-- What may be done with a settlement that has ended depends on its breaks, also on the closed ones.
create index if not exists breaks_of_settlement on breaks (settlement_id) where settlement_id is not null;
