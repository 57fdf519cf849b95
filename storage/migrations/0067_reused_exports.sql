-- A bucket does not give up the files of an export that has failed, so the next one uses them again. Rows from before are not used.

alter table archive_files
  add column made_at timestamptz,  -- as the file says it
  add column source text;          -- ties sha256 to its plain bytes and the key that it is encrypted for: an HMAC
