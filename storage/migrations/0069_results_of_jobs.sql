-- The result of a job as a phrase with its values, so that it can be shown in each language.

alter table jobs add column last_phrase text not null default '';
