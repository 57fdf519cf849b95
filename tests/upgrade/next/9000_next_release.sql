-- Only the test program settled-next has it. It stands for the migration of the next release.
alter table accounts add column of_the_next_release text not null default '';
