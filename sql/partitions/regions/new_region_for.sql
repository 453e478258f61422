create or replace function core.new_region_for(p_cell text) returns text
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select left(p_cell, min(g.characters))
from generate_series(1, length(p_cell)) as g (characters)
where not exists (
    select from core.regions as r
    where starts_with(r.prefix, left(p_cell, g.characters)) or starts_with(p_cell, r.prefix)
)
$$;

comment on function core.new_region_for(text) is
'Returns the largest area around a geohash cell that overlaps no region, or null if there is none. A region begins '
'that large, because even an empty leaf costs planning time, locks and memory. It is split once it has grown.';
