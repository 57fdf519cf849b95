-- Reports take merchants' settlements out of the volume, because their sales were counted before. They find those
-- settlements by their rows, so the sums must stay when the rows leave for the archive.

create table archived_merchant_sums (
  like seal_sums,
  primary key (created, ended, bank, connector, kind, flow, status, outcome, currency)
);

comment on table archived_merchant_sums is 'The count and sum of the merchants'' settlements in archived months, by minute.';
