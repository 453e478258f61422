create or replace function core.osrm_type(p_maneuver core.maneuver) returns text
language sql immutable parallel safe security invoker
as $$
select case when p_maneuver.type in ('roundabout left', 'roundabout right') then 'turn' else p_maneuver.type end
$$;

comment on function core.osrm_type(core.maneuver) is
'Returns the type that apps get for a maneuver. They draw OSRM''s "roundabout" in the direction of the traffic, '
'which a walker need not follow. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.osrm_type(core.maneuver) to saferoute_api;
