create or replace function core.way_class(p_highway text) returns text
language sql immutable parallel safe security invoker
as $$
select case
    when p_highway in ('residential', 'living_street') then 'residential'
    when p_highway = 'service' then 'service'
    when p_highway in ('footway', 'path', 'steps', 'track', 'cycleway', 'bridleway', 'corridor', 'platform', 'crossing', 'elevator') then 'path'
    else 'street' end
$$;

comment on function core.way_class(text) is
'Classify an OSM highway tag as residential, street (any other public street), service or path. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.way_class(text) to saferoute_api;
