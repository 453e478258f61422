create or replace function core.best_door(
    p_city core.cities, p_position geometry, p_other_end geometry, p_in core.found_way_in, p_component integer,
    p_when core.time_window, p_needs core.walker_needs,
    out edge_id bigint, out fraction float8, out distance_m float8, out component integer, out at_m geometry, out obstacle text
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_closed_m constant float8 := 1e8; -- A closed door is taken only if no other is open.
    v_has_choice constant boolean := st_numgeometries(coalesce(p_in.all_doors, p_in.doors)) > 1;
    v_other_end constant geometry := coalesce(p_other_end, p_position);
    -- This weight multiplies the distance from the position to a door. The distance from the door to the other end has weight 1.
    v_indoors float8 := 4;
    v_doors geometry;
    v_door record;
    v_way record;
    v_edge record;
    v_access text;
    v_is_settled boolean;
    v_unknown_m float8 := 300; -- She goes this much farther to a door that is known to be step-free.
    v_is_closed boolean;
    v_score_m float8;
    v_best_m float8 := 'infinity';
begin
    -- Any door leads into a whole building, a hospital or a station. A shop or a pin needs a door near it.
    if v_has_choice and p_in.is_place then
        if p_in.building is null or core.metres_apart(p_position, st_pointonsurface(p_in.building)) <= 0.2 or exists (
            select from core.places as p
            where p.help_kind in ('police', 'hospital', 'station') and st_dwithin(p.geom, p_position, 0.000002)
        ) then
            v_indoors := 0;
        end if;
    end if;
    foreach v_doors in array array[p_in.doors, p_in.all_doors] loop
        for v_door in
            select d.geom, core.metres_apart(v_other_end, d.geom) + v_indoors * core.metres_apart(p_position, d.geom) as metres,
                case when p_needs.keep_away is null then 0 else core.metres_nearer(p_needs.keep_away, p_position, d.geom) end as nearer_m
            from st_dump(v_doors) as d
            order by nearer_m, case when p_needs.is_step_free then array_position(
                array['yes', null, 'limited', 'no'], core.wheelchair_tag('door', d.geom)) end, metres
            limit case when p_needs.is_step_free then 8 else 4 end
        loop
            v_way := core.door_street(p_city, v_door.geom, p_in.street, p_in.building, p_component, p_when);
            v_score_m := v_way.distance_m + v_door.metres / greatest(v_indoors, 1) + 100 * v_door.nearer_m;
            v_is_closed := false;
            if v_has_choice or p_when is not null and v_way.distance_m < 1 then
                select
                    -- Prefer a door on the street of the address, and avoid one in an alley or a yard.
                    50 * e.isolation + case
                        when p_in.street in (e.name, e.sidewalk_of) then 0 when e.highway = 'service' then 100 else 50
                    end as penalty_m,
                    case when v_way.fraction < 0.5 then e.source else e.target end as vertex_id,
                    v_way.distance_m + e.length_m * least(v_way.fraction, 1 - v_way.fraction) as to_vertex_m
                into v_edge from core.road_edges as e where e.edge_id = v_way.edge_id;
                if p_when is not null and v_edge.to_vertex_m < 1 then
                    perform from core.road_closures as c where c.vertex_id = v_edge.vertex_id and c.month = p_when.month and c.closed && p_when.minutes;
                    v_is_closed := found;
                end if;
                v_score_m := v_score_m + v_edge.penalty_m + case when v_is_closed then v_closed_m when v_way.obstacle <> 'fence' then 300 else 0 end;
            end if;
            if p_needs.is_step_free and v_has_choice and v_way.edge_id is not null then
                v_access := core.door_access(v_door.geom, v_way.edge_id, v_way.fraction, p_when);
                v_score_m := v_score_m + case
                    when v_access is not null then (array[0, 1e5, 1e6, 1e6, 1e9])[
                        array_position('{yes,limited,no,behind steps,out of reach}', v_access)]
                    when core.metres_apart(p_position, v_door.geom) > 3 then v_unknown_m
                    else 0
                end;
            end if;
            if v_score_m < v_best_m then
                v_best_m := v_score_m;
                v_is_settled := not v_is_closed and v_door.nearer_m <= 0 and (v_access = 'yes' or p_needs.is_step_free is not true);
                edge_id := v_way.edge_id;
                fraction := v_way.fraction;
                distance_m := v_way.distance_m;
                component := v_way.component;
                at_m := v_way.at_m;
                obstacle := case when v_is_closed then 'closed' when v_access in ('limited', 'no') then 'steps' else v_way.obstacle end;
            end if;
        end loop;
        exit when v_is_settled or edge_id is null and p_needs.is_step_free is not true;
        v_unknown_m := 1000; -- A side door of which nothing is known is no better than such a main door.
    end loop;
end
$$;

comment on function core.best_door(core.cities, geometry, geometry, core.found_way_in, integer, core.time_window, core.walker_needs) is
'Returns the core.door_street of the entrance that suits a walk between p_position and p_other_end best. A side door counts only if the main ones are closed, lead towards a place to keep away from, or are not known to suit a step-free walk. If all are closed, obstacle is ''closed''.';
grant execute on function core.best_door(core.cities, geometry, geometry, core.found_way_in, integer, core.time_window, core.walker_needs)
to saferoute_api;
