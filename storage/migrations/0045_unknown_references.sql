-- Statements show these references of ours as paid, and the books had no such payment: a restored backup has lost it.
-- An order that gets one of them again goes into no file. Some formats keep only 16 characters, and so does this table.
create table unknown_references (
  reference text collate "C" primary key
);
