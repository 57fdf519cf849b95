-- The PostgreSQL system and timeline on which the ledger was last known to be complete (storage/installation.hpp).
-- Empty: no node has noted one yet. Nothing that is stored changes.
alter table installation add column timeline text not null default '';
