create or replace function core.osrm_intersection(p_at point, p_before float8, p_after float8, p_sides float8[]) returns jsonb
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    v_in constant integer := core.whole_bearing(p_before + 180);
    v_out constant integer := core.whole_bearing(p_after);
    v_bearings constant integer[] := array(
        select distinct core.whole_bearing(b) from unnest(p_sides || p_before + 180 || p_after) as b where b is not null order by 1);
begin
    return jsonb_strip_nulls(jsonb_build_object(
        'location', core.osrm_position(p_at),
        'bearings', v_bearings,
        'entry', array_fill(true, array[cardinality(v_bearings)]),
        'in', array_position(v_bearings, v_in) - 1,
        'out', array_position(v_bearings, v_out) - 1));
end
$$;

comment on function core.osrm_intersection(point, float8, float8, float8[]) is
'Builds OSRM''s Intersection for a walker who arrives with the bearing p_before and leaves with the bearing p_after. p_before is null at the start of a leg, and p_after is null at its end. p_sides are the bearings of the other streets and paths that meet there.';
revoke all on function core.osrm_intersection(point, float8, float8, float8[]) from public;
grant execute on function core.osrm_intersection(point, float8, float8, float8[]) to saferoute_api;
