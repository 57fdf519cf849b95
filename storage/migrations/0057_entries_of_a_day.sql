-- Each step of this search needs one row of the index. Planned for the usual account, which has few entries, it would sort all
-- later entries of a busy one.
alter function version_before(uuid, date) set enable_sort = off;
