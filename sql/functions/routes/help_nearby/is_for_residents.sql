create or replace function core.is_for_residents(p_city core.cities, p_place geometry, p_walker geometry) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_from constant bigint := (core.walk_end(p_city, p_walker, true, p_other_end => p_place)).edge_id;
    v_to constant bigint := (core.walk_end(p_city, p_place, false, p_other_end => p_walker)).edge_id;
begin
    return exists (
        select from core.road_links as t inner join core.road_links as f on f.edge_id = v_from
        where t.edge_id = v_to and t.estate is not null and t.estate is distinct from f.estate
            and not exists (select from core.road_edges as e where e.edge_id = v_to and e.is_for_customers)
    ) and not exists (
        select from core.road_edges as e inner join core.road_links as l on l.edge_id = e.edge_id
        where e.geom && core.expand_metres(p_place, 40) and l.estate is null and st_dwithin(e.geom::geography, p_place::geography, 40)
    );
end
$$;

comment on function core.is_for_residents(core.cities, geometry, geometry) is
'Returns whether a place lies in a private estate that admits no customers and that the walker is not in (both EPSG:4326). One within 40 m of a public way never does, because the private way may only be its back yard.';
grant execute on function core.is_for_residents(core.cities, geometry, geometry) to saferoute_api;
