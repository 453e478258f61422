create or replace function core.city_centre(p_city core.cities) returns geometry
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_first constant bigint := p_city.city_id * 1000000000::bigint;
    v_last constant bigint := (
        select max(v.vertex_id) from core.road_vertices as v
        where v.vertex_id > v_first and v.vertex_id < v_first + 1000000000
    );
    v_middle geometry;
begin
    -- Sample about 500 vertices, for speed. In Porto they give the same median as all 74,000.
    select st_setsrid(st_makepoint(
        percentile_cont(0.5) within group (order by st_x(v.geom)), percentile_cont(0.5) within group (order by st_y(v.geom))
    ), 4326) into v_middle
    from core.road_vertices as v
    -- Pass the ids as an array, so that only the sampled rows are read. A join reads all vertices, which takes 60 ms
    -- for Porto.
    where v.vertex_id = any(array(
        select n.vertex_id
        from generate_series(v_first + 1, v_last, greatest(1, (v_last - v_first) / 500)) as n (vertex_id)
    ));
    return coalesce(v_middle, st_centroid(p_city.walkable_bounds));
end
$$;

comment on function core.city_centre(core.cities) is
'Return the median position of a city''s street corners (EPSG:4326). The centre of its bounding box often lies outside the city.';
grant execute on function core.city_centre(core.cities) to saferoute_api;
