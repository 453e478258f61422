create or replace function core.street_name(p_name text, p_highway text) returns text
language sql immutable parallel safe security invoker
as $$
select coalesce(p_name, case p_highway
    when 'footway' then 'the footpath'
    when 'path' then 'the path'
    when 'steps' then 'the steps'
    when 'elevator' then 'the lift'
    when 'track' then 'the track'
    when 'cycleway' then 'the cycle path'
    when 'pedestrian' then 'the pedestrian street'
    when 'service' then 'the service road'
    else 'the unnamed street' end)
$$;

comment on function core.street_name(text, text) is
'Returns a street''s name for instructions or, if it has none, a description from its OSM highway tag. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.street_name(text, text) to saferoute_api, saferoute_tasks;
