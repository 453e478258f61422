create or replace function core.with_door(p_watch core.watches) returns core.watches
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_srid constant integer := st_srid(p_watch.destination_m);
    v_destination constant geometry := st_transform(p_watch.destination_m, 4326);
    v_end_m constant geometry := st_endpoint(p_watch.route_m);
    -- The projection of the base map does not reach the poles.
    v_on_map constant geometry := case when abs(st_y(v_destination)) < 85 then st_transform(v_destination, 3857) end;
begin
    -- An address is often a node of the outline, which rounding may put just outside.
    select st_transform(f.geom, v_srid) into p_watch.building_m
    from core.map_features as f
    where f.min_zoom >= 14 and f.layer = 'buildings' and st_dwithin(f.geom, v_on_map, 0.3) and st_dimension(f.geom) = 2
    order by st_area(f.geom)
    limit 1;
    p_watch.door_m := coalesce(
        st_closestpoint(st_transform((core.way_in(null, v_destination)).doors, v_srid), coalesce(v_end_m, p_watch.destination_m)),
        st_closestpoint(p_watch.building_m, v_end_m));
    return p_watch;
end
$$;

comment on function core.with_door(core.watches) is
'Returns the watch with the building and the door of its destination. The door is the entrance of core.way_in that is nearest to the end of the route, or else the nearest point of the building.';
grant execute on function core.with_door(core.watches) to saferoute_api;
