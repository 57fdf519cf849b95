-- The list of concerns adds these up, so it must not read all breaks.

create index losses_in_suspense on breaks (currency) where in_suspense < 0;
