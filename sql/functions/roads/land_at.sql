create or replace function core.land_at(p_city_id integer, p_position geometry) returns text
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = force_generic_plan
set enable_seqscan = off
as $$
begin
    return (
        select s.kind from core.road_surroundings as s
        -- "city_id + 0" keeps the planner on the spatial index.
        where s.kind in ('woods', 'cemetery', 'park', 'industrial') and s.city_id + 0 = p_city_id and st_intersects(s.geom, p_position)
        order by array_position('{woods,cemetery,park,industrial}', s.kind)
        limit 1
    );
end
$$;

comment on function core.land_at(integer, geometry) is
'Returns the kind of land at a position (EPSG:4326): woods, cemetery, park or industrial. Null for any other land.';
