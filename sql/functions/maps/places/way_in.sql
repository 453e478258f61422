create or replace function core.way_in(p_city_id integer, p_position geometry) returns core.found_way_in
language plpgsql stable parallel safe security invoker
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set enable_bitmapscan = 'off'
as $$
declare
    -- The search rounds positions to six decimals.
    v_rounding constant float8 := 0.000001;
    v_box constant geometry := st_expand(p_position, 0.00005, 0.00003);
    v_wall_m float8 := 3;
    v_row core.ways_in;
    v_house core.ways_in;
    v_door geometry;
    v_in core.found_way_in;
begin
    for v_row in select w.* from core.ways_in as w where w.geom && v_box and (w.city_id <> p_city_id) is not true loop
        if st_distance(v_row.geom, p_position) > v_rounding then
            if st_numinteriorrings(v_row.geom) > 0 and st_intersects(st_makepolygon(st_exteriorring(v_row.geom)), p_position) then
                v_in.surrounding := v_row.geom;
            elsif st_dimension(v_row.geom) = 2 and core.metres_apart(p_position, st_closestpoint(v_row.geom, p_position)) < v_wall_m then
                v_in.near_wall := st_closestpoint(v_row.geom, p_position);
                v_wall_m := core.metres_apart(p_position, v_in.near_wall);
            end if;
        elsif st_dimension(v_row.geom) = 0 then
            v_in.is_place := true;
            v_in.street := coalesce(v_in.street, v_row.street);
            v_in.doors := coalesce(v_in.doors, v_row.main_doors);
            v_in.all_doors := coalesce(v_in.all_doors, v_row.doors);
        elsif v_in.building is null or st_area(v_row.geom) < st_area(v_in.building) then
            v_house := v_row;
            v_in.building := v_row.geom;
        end if;
    end loop;
    if v_in.building is null then
        return v_in;
    end if;
    v_in.is_shared := v_house.is_shared;
    v_in.all_doors := coalesce(v_in.all_doors, case when not v_in.is_shared then v_house.doors end);
    if v_in.street is null and v_in.doors is null and v_house.is_shared then
        select w.street into v_in.street from core.ways_in as w
        where st_dwithin(w.geom, v_in.building, v_rounding) and (w.city_id <> p_city_id) is not true and st_dimension(w.geom) = 0 and w.street is not null
        order by core.metres_apart(p_position, w.geom)
        limit 1;
    end if;
    if v_in.doors is null then
        v_in.street := coalesce(v_in.street, v_house.street);
        if v_house.doors is not null then
            select d.geom into v_door from st_dump(v_house.doors) as d order by core.metres_apart(p_position, d.geom) limit 1;
            v_in.doors := case
                when core.metres_apart(p_position, v_door) <= case when v_house.is_shared then 20 else 3 end then v_door
                when not v_house.is_shared then v_house.main_doors
            end;
        end if;
    end if;
    return v_in;
end
$$;

comment on function core.way_in(integer, geometry) is
'Returns the street, the entrances and the building of the address, place or building at a position (all EPSG:4326), or nulls. is_place is true if the position is exactly that of an address or a place. In a building with several addresses, only an entrance within 20 m counts, and the street is that of the nearest address. all_doors includes the side doors, and surrounding is the building in whose courtyard the position lies. near_wall is the nearest point of another building within 3 m. Without p_city_id, every map counts.';
grant execute on function core.way_in(integer, geometry) to saferoute_api;
