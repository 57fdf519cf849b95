-- A row of a payroll keeps the wallet provider that it names, and the birth date that it states.

alter table bulk_rows
  add column provider text not null default '',
  add column birth_date text not null default '';
