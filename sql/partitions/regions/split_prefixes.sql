create or replace function core.split_prefixes(p_region text, p_prefix text) returns text[]
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select array_agg(c.prefix order by c.prefix collate "C")
from generate_series(length(p_region), length(p_prefix)) as g (characters)
cross join lateral unnest(core.child_prefixes(left(p_prefix, g.characters))) as c (prefix)
where not starts_with(p_prefix, c.prefix)
$$;

comment on function core.split_prefixes(text, text) is
'Returns the prefixes that replace p_region when it is split at p_prefix, which is that region or a part of it. They '
'are the 32 children of p_prefix, and the largest areas that cover the rest of the region.';
