create or replace function core.within_border(
    p_city_id integer, p_hull geometry, p_rim geometry, p_places geometry[], p_crimes bigint[]
) returns geometry
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- A source that fills less of a border is one of several within it, like a town's police in a county.
    v_own_share constant float8 := 0.4;
    v_core constant geometry := coalesce(st_difference(p_hull, p_rim), p_hull);
    v_border geometry;
begin
    select core.jurisdiction(p_city_id, v_core, array_agg(p.geom), array_agg(p.crimes)) into v_border
    from unnest(p_places, p_crimes) as p (geom, crimes)
    where p_rim is null or not st_intersects(p_rim, p.geom);
    if v_border is null then
        return v_core;
    elsif st_area(st_intersection(v_core, v_border)) >= v_own_share * st_area(v_border) then
        return st_intersection(p_hull, v_border);
    end if;
    return st_intersection(v_core, v_border);
end
$$;

comment on function core.within_border(integer, geometry, geometry, geometry[], bigint[]) is
'Cuts the hull of a source''s crimes (EPSG:4326) to its core.jurisdiction. It also takes off p_rim, the '
'core.thin_rim or null, unless that border shows the rim to be a quiet part of the source''s own area. The arrays are '
'the columns of core.source_places.';
