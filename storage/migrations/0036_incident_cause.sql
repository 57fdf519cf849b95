-- An incident says what is wrong with its bank. Incidents from before have no cause.
alter table incidents
  add column cause  text not null default '',  -- in English
  add column phrase text not null default '';  -- JSON: the same as a phrase of the catalogue, for other languages
