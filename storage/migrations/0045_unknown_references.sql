-- Statements show these references of ours as paid, and by the books no bank had accepted them: a restored backup has lost that.
-- An order with one of them goes into no file. Some formats keep only 16 characters, and so does this table.
create table unknown_references (
  reference text collate "C" primary key
);
