create or replace function core.shown_categories(p_sources text[], out shown text[], out hidden text[])
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select
    coalesce(array_agg(k.category) filter (where not h.is_hidden and p.source is not null), '{}'),
    -- This follows from the rules alone, so it does not reveal whether such a crime exists.
    coalesce(array_agg(k.category) filter (where h.is_hidden), '{}')
from unnest(p_sources) as s (source)
cross join core.crime_categories as k
cross join lateral core.shown_crime(s.source, k.category, null, null, null, null, 'UTC') as h
left join core.source_categories as p on p.source = s.source and p.category = k.category
$$;

comment on function core.shown_categories(text[]) is
'Returns the categories that any of these sources publishes and analysts may see, and those that core.crime_precision hides for any of them.';
