create or replace function core.nearest_goal(p_watch core.watches, p_position geometry) returns geometry
language plpgsql stable parallel safe security invoker
as $$
begin
    if p_watch.door_m is null and p_watch.building_m is null then
        return st_transform(p_watch.destination_m, 4326);
    end if;
    return st_closestpoint(st_transform(st_collect(array[p_watch.destination_m, p_watch.door_m, p_watch.building_m]), 4326), p_position);
end
$$;

comment on function core.nearest_goal(core.watches, geometry) is
'Returns the point of a watch''s destination, its door or its building that is nearest to a position (both EPSG:4326); null without a destination.';
grant execute on function core.nearest_goal(core.watches, geometry) to saferoute_api;
