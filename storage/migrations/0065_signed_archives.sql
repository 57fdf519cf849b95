-- The end of the archive takes periods out of all checks, so a node signs it. Rows from before have no signature.

alter table archives add column signature text;
