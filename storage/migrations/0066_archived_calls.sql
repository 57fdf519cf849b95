-- With an archive, the calls of a payment leave with its month. The purge then looks only at the other calls.

create index exchanges_of_no_settlement on bank_connector_logs (connector, id) where settlement_id is null;
