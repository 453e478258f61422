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
    v_door geometry;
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
        for v_door in select d.geom from st_dump(v_in.doors) as d order by core.metres_apart(p_position, d.geom) limit 4 loop
            v_other := core.door_street(p_city, v_door, v_in.street, v_in.building, p_component, p_month, p_minutes);
            v_score_m := v_other.distance_m + core.metres_apart(p_position, v_door);
            -- Of several entrances, prefer one on the street of the address, and avoid one in an alley or a yard.
            if st_numgeometries(v_in.doors) > 1 then
                select v_score_m + 50 * e.isolation + case
                    when v_in.street in (e.name, e.sidewalk_of) then 0 when e.highway = 'service' then 100 else 50
                end
                into v_score_m from core.road_edges as e where e.edge_id = v_other.edge_id;
            end if;
            if v_score_m < v_best_m then
                v_best_m := v_score_m;
                v_way := v_other;
                gap_m := v_way.distance_m;
            end if;
        end loop;
    end if;
    if v_uses_way_in and gap_m is null then
        v_way := core.front_street(p_city, p_position, v_in.street, p_component, p_month, p_minutes);
        gap_m := v_way.distance_m;
    end if;
    if gap_m is null then
        v_way := core.nearest_street(p_city, p_position, p_component, p_month, p_minutes, true, true);
        -- No walk may end on a closed way, so a destination just inside a closed park is reached at its fence.
        if not p_is_start and p_month is not null and core.is_closed_edge(v_way.edge_id, p_month, p_minutes) then
            v_way := core.nearest_street(p_city, p_position, p_component, p_month, p_minutes);
        end if;
        gap_m := v_way.distance_m;
    end if;
    edge_id := v_way.edge_id;
    fraction := v_way.fraction;
    component := v_way.component;
    distance_m := case when v_best_m = 'infinity' then gap_m else st_distance(v_way.at_m, st_transform(p_position, p_city.utm_srid)) end;
end
$$;

comment on function core.walk_end(core.cities, geometry, boolean, integer, integer, int4multirange) is
'Find where a walk from or to a position (EPSG:4326) meets the streets: at the entrance of its core.way_in, or else on the street of its address, or else on the nearest way that no barrier separates from it. distance_m is measured from the position, and gap_m from the chosen door if there is one. See core.nearest_street for the other arguments and results.';
grant execute on function core.walk_end(core.cities, geometry, boolean, integer, integer, int4multirange) to saferoute_api;
