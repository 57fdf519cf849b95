-- Nettings that were posted. Positions and obligations are JSON, stored as text.
create view lists.nettings as
select id, positions, obligations, at, caller
from nettings where not is_run;
