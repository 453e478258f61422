create or replace function core.walk_end(
    p_city core.cities, p_position geometry, p_is_start boolean,
    p_component integer default null, p_month integer default null, p_minutes int4multirange default null,
    out edge_id bigint, out fraction float8, out distance_m float8, out component integer, out gap_m float8
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_in constant record := core.way_in(p_city.city_id, p_position);
    v_uses_way_in boolean := v_in.street is not null or v_in.doors is not null;
    v_way record;
    v_other record;
    v_house record;
    v_closed_m constant float8 := 10000; -- A closed door is taken only if no other is open.
    v_doors geometry;
    v_door geometry;
    v_drive geometry;
    v_wall geometry;
    v_vertex_id bigint;
    v_to_vertex_m float8;
    v_score_m float8;
    v_best_m float8 := 'infinity';
begin
    -- A position just inside a wall, or in a passage, is more likely that of a walker on the way there.
    if v_uses_way_in and p_is_start and v_in.is_place is null then
        v_way := core.nearest_street(p_city, p_position, p_component, p_month, p_minutes, true, true);
        if v_way.distance_m <= 5 and core.metres_apart(p_position, st_pointonsurface(v_in.building)) > 0.2 then
            v_uses_way_in := false;
            gap_m := v_way.distance_m;
        end if;
    end if;
    if v_uses_way_in and v_in.doors is not null then
        foreach v_doors in array array[v_in.doors, v_in.all_doors] loop
            for v_door in select d.geom from st_dump(v_doors) as d order by core.metres_apart(p_position, d.geom) limit 4 loop
                v_other := core.door_street(p_city, v_door, v_in.street, v_in.building, p_component, p_month, p_minutes);
                v_score_m := v_other.distance_m + core.metres_apart(p_position, v_door);
                -- Of several entrances, prefer an open one on the street of the address, and avoid one in an alley or a yard.
                if st_numgeometries(coalesce(v_in.all_doors, v_doors)) > 1 then
                    select v_score_m + 50 * e.isolation + case
                        when v_in.street in (e.name, e.sidewalk_of) then 0 when e.highway = 'service' then 100 else 50
                    end, case when v_other.fraction < 0.5 then e.source else e.target end,
                        v_other.distance_m + e.length_m * least(v_other.fraction, 1 - v_other.fraction)
                    into v_score_m, v_vertex_id, v_to_vertex_m from core.road_edges as e where e.edge_id = v_other.edge_id;
                    if p_month is not null and v_to_vertex_m < 1 then
                        perform from core.road_closures as c where c.vertex_id = v_vertex_id and c.month = p_month and c.closed && p_minutes;
                        v_score_m := v_score_m + case when found then v_closed_m else 0 end;
                    end if;
                end if;
                if v_score_m < v_best_m then
                    v_best_m := v_score_m;
                    v_way := v_other;
                    gap_m := v_way.distance_m;
                end if;
            end loop;
            exit when v_best_m < v_closed_m or gap_m is null;
        end loop;
    end if;
    if v_uses_way_in and gap_m is null then
        v_way := core.front_street(p_city, p_position, v_in.street, p_component, p_month, p_minutes);
        -- A house far from its street is reached by the private drive that comes from that street.
        if v_way.distance_m > 50 then
            v_other := core.nearest_street(p_city, p_position, v_way.component, p_month, p_minutes, true, true);
            select e.geom into v_drive from core.road_edges as e where e.edge_id = v_other.edge_id and e.privacy = 'way';
            if v_other.distance_m <= 25 and st_distance(st_transform(v_drive, p_city.utm_srid), v_way.at_m) <= v_way.distance_m / 3
                and not core.is_closed_edge(v_other.edge_id, p_month, p_minutes) then
                v_way := v_other;
            end if;
        end if;
        gap_m := v_way.distance_m;
    end if;
    if gap_m is null then
        v_way := core.nearest_street(p_city, p_position, p_component, p_month, p_minutes, true, true);
        gap_m := v_way.distance_m;
        -- No walk may end on a closed way. A building in closed grounds is reached at their gate, and any other
        -- destination just inside them at their fence.
        if not p_is_start and p_month is not null and core.is_closed_edge(v_way.edge_id, p_month, p_minutes) then
            v_other := core.nearest_street(p_city, p_position, p_component, p_month, p_minutes);
            v_way := core.closed_gate(
                p_city, p_position, v_way.edge_id, p_month, p_minutes, not core.is_closed_edge(v_other.edge_id, p_month, p_minutes));
            distance_m := v_way.distance_m;
            if v_way.edge_id is null then
                v_way := v_other;
                gap_m := v_way.distance_m;
            end if;
        -- A courtyard without a way is left through the house around it.
        elsif v_in.surrounding is not null and v_in.building is null
            and not st_intersects(st_makepolygon(st_exteriorring(v_in.surrounding)), st_transform(v_way.at_m, 4326)) then
            v_wall := st_closestpoint(v_in.surrounding, p_position);
        -- A pin that just misses a house means that house.
        elsif not p_is_start and gap_m > 5 and v_in.building is null and v_in.is_place is null then
            v_wall := v_in.near_wall;
        end if;
        if v_wall is not null then
            v_house := core.walk_end(p_city, v_wall, false, p_component, p_month, p_minutes);
            if v_house.edge_id is not null then
                edge_id := v_house.edge_id;
                fraction := v_house.fraction;
                component := v_house.component;
                distance_m := core.link_point(edge_id, fraction) <-> st_transform(p_position, p_city.utm_srid)::point;
                return;
            end if;
        end if;
    end if;
    edge_id := v_way.edge_id;
    fraction := v_way.fraction;
    component := v_way.component;
    distance_m := case when v_best_m = 'infinity' then coalesce(distance_m, gap_m) else st_distance(v_way.at_m, st_transform(p_position, p_city.utm_srid)) end;
end
$$;

comment on function core.walk_end(core.cities, geometry, boolean, integer, integer, int4multirange) is
'Find where a walk from or to a position (EPSG:4326) meets the streets: at the entrance of its core.way_in, or else on the street of its address, or else on the nearest way that no barrier separates from it. distance_m is measured from the position, and gap_m from the chosen door if there is one. See core.nearest_street for the other arguments and results.';
grant execute on function core.walk_end(core.cities, geometry, boolean, integer, integer, int4multirange) to saferoute_api;
