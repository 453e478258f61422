create or replace function core.walk_points(p_journey core.journeys)
returns table (recorded_at timestamptz, geom geometry)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select p.recorded_at, p.geom from core.judged_points(p_journey) as p where p.is_likely
$$;

comment on function core.walk_points(core.journeys) is
'Returns the positions of a walk (EPSG:4326) in order, without implausible ones such as GPS jumps.';
grant execute on function core.walk_points(core.journeys) to saferoute_tasks;
