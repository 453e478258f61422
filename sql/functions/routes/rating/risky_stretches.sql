create or replace function core.risky_stretches(p_routes core.offered_walk[]) returns json[]
language plpgsql stable parallel safe security invoker
as $$
declare
    v_legs core.risky_leg[];
    v_leg core.risky_leg;
    v_from_m float8;
    v_length_m float8 := 0;
    v_exposure_m float8 := 0;
    v_lines geometry[];
    v_line geometry;
    v_counted geometry[] := '{}';
    v_counts json[];
    v_stretches json[];
    v_found json[];
begin
    -- These loops cost less than starting one query that groups the legs.
    for v_route in 1..cardinality(p_routes) loop
        v_legs := coalesce(p_routes[v_route].risky_legs, '{}');
        v_stretches := '{}';
        for v_n in 1..cardinality(v_legs) loop
            v_leg := v_legs[v_n];
            v_from_m := coalesce(v_from_m, v_leg.starts_m);
            v_length_m := v_length_m + v_leg.length_m;
            v_exposure_m := v_exposure_m + v_leg.length_m * v_leg.risk;
            v_lines := array_append(v_lines, v_leg.geom);
            continue when v_legs[v_n + 1].leg = v_leg.leg + 1 and v_legs[v_n + 1].city_id = v_leg.city_id;
            -- Count the crimes along a stretch only once, even if several walks share it.
            v_line := st_makeline(v_lines);
            if array_position(v_counted, v_line) is null then
                v_counted := array_append(v_counted, v_line);
                v_counts := array_append(v_counts, core.incidents_along(v_leg.city_id, v_line));
            end if;
            v_stretches := v_stretches || json_build_object(
                'from_m', core.rounded(v_from_m, 0.1),
                'to_m', core.rounded(v_leg.starts_m + v_leg.length_m, 0.1),
                'risk', core.rounded(coalesce(v_exposure_m / nullif(v_length_m, 0), v_leg.risk), 0.0001),
                'incidents', v_counts[array_position(v_counted, v_line)]);
            v_from_m := null;
            v_length_m := 0;
            v_exposure_m := 0;
            v_lines := null;
        end loop;
        v_found[v_route] := '[' || array_to_string(v_stretches, ', ') || ']';
    end loop;
    return v_found;
end
$$;

comment on function core.risky_stretches(core.offered_walk[]) is
'Returns, for each route, a JSON array of its risky stretches with their incident counts by offence class. A stretch is a run of consecutive risky road links within one city.';
grant execute on function core.risky_stretches(core.offered_walk[]) to saferoute_api;
