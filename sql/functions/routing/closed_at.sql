create or replace function core.closed_at(
    p_city_ids integer[],
    p_at timestamptz,
    p_from_at point,
    p_to_at point,
    p_least_m float8 default 0,
    out edge_ids bigint[],
    out vertex_ids bigint[]
)
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_walk constant record := core.walk_minutes(p_city_ids[1], p_at, greatest(p_least_m, p_from_at <-> p_to_at));
begin
    select array_agg(c.edge_id) filter (where c.edge_id is not null), array_agg(c.vertex_id) filter (where c.vertex_id is not null)
    into edge_ids, vertex_ids
    from core.closures_during(v_walk.month, v_walk.minutes, p_from_at, p_to_at, 0) as c
    where c.city_id = any(p_city_ids);
end
$$;

comment on function core.closed_at(integer[], timestamptz, point, point, float8) is
'Returns the ways and gates (vertices) of these cities that are closed at any time during a walk that starts at p_at, in the first city''s time zone. A gate at the start or the destination is ignored. The walk''s duration is estimated from the straight line between the two points, or from p_least_m if that is longer. Points are in metres of the UTM zone. An array is null if nothing is closed.';
grant execute on function core.closed_at(integer[], timestamptz, point, point, float8) to saferoute_api, saferoute_tasks;
