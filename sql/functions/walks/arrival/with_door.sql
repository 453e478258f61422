create or replace function core.with_door(p_watch core.watches) returns core.watches
language plpgsql stable parallel safe security invoker
as $$
declare
    v_srid constant integer := st_srid(p_watch.destination_m);
    v_destination constant geometry := st_transform(p_watch.destination_m, 4326);
    v_end_m constant geometry := st_endpoint(p_watch.route_m);
    -- The projection of the base map does not reach the poles.
    v_on_map constant geometry := case when abs(st_y(v_destination)) < 85 then st_transform(v_destination, 3857) end;
    v_in constant core.found_way_in := core.way_in(null, v_destination);
    v_is_station constant boolean := exists (
        select from core.places as p where p.help_kind = 'station' and st_dwithin(p.geom, v_destination, 0.000002));
    v_passages_m geometry;
begin
    -- An address is often a node of the outline, which rounding may put just outside.
    select st_transform(f.geom, v_srid) into p_watch.building_m
    from core.map_features as f
    where f.min_zoom >= 14 and f.layer = 'buildings' and st_dwithin(f.geom, v_on_map, 0.3) and st_dimension(f.geom) = 2
    order by st_area(f.geom)
    limit 1;
    -- The middle of a hospital's grounds often lies outdoors. A station's entrances may be in anybody's house.
    if p_watch.building_m is null and v_in.doors is not null and not v_is_station then
        select st_union(st_collectionextract(st_makevalid(st_transform(f.geom, v_srid)), 3)) into p_watch.building_m
        from core.map_features as f
        where f.min_zoom >= 14 and f.layer = 'buildings' and st_dwithin(f.geom, st_transform(v_in.doors, 3857), 1) and st_dimension(f.geom) = 2;
    end if;
    -- A building within 50 m adds nothing to the circle of core.follow_arrival.
    if st_maxdistance(p_watch.building_m, p_watch.destination_m) > 50 then
        p_watch.building_m := st_collectionextract(st_makevalid(p_watch.building_m), 3);
        if v_in.is_shared and core.metres_apart(v_destination, st_pointonsurface(v_in.building)) > 0.2 then
            p_watch.building_m := st_collectionextract(st_intersection(p_watch.building_m, st_buffer(p_watch.destination_m, 50)), 3);
        end if;
        -- Indoor ways have hours, if only assumed ones.
        select st_buffer(st_collect(st_intersection(l.line_m, p_watch.building_m)), 8, 2) into v_passages_m
        from core.road_edges as e
        cross join lateral st_transform(e.geom, v_srid) as l (line_m)
        where e.geom && st_transform(p_watch.building_m, 4326) and e.level = 0 and e.privacy is null
            and e.highway not in ('corridor', 'platform', 'steps', 'elevator') and core.leads_through(l.line_m, p_watch.building_m)
            and not core.is_closed_edge(e.edge_id, (1, '{[0,10080)}'));
        p_watch.building_m := coalesce(st_difference(p_watch.building_m, v_passages_m), p_watch.building_m);
    end if;
    if st_isempty(p_watch.building_m) then
        p_watch.building_m := null;
    end if;
    p_watch.door_m := coalesce(
        st_transform(v_in.doors, v_srid),
        st_closestpoint(p_watch.building_m, v_end_m),
        case when p_watch.building_m is null and v_in.street is not null and not v_is_station then p_watch.destination_m end);
    if v_in.all_doors is not null then
        p_watch.door_m := st_removerepeatedpoints(st_points(st_collect(p_watch.door_m, st_transform(v_in.all_doors, v_srid))));
    end if;
    return p_watch;
end
$$;

comment on function core.with_door(core.watches) is
'Returns the watch with the building and the doors of its destination, which are all usable entrances of core.way_in. If it has no front door, the point of the building nearest to the end of the route is one, or else the address itself. Public passages are cut out of the building. Of one with several addresses, only the 50 m around her own are kept.';
grant execute on function core.with_door(core.watches) to saferoute_api;
