create or replace function core.osrm_waypoints(
    p_trip core.trip, p_utm_srid integer, p_options jsonb, out stops point[], out waypoints text
)
language plpgsql stable parallel safe security invoker
as $$
declare
    v_name text;
    v_geom geometry;
begin
    for v_n in 1..cardinality(p_trip.edge_ids) loop
        select e.name, e.geom into v_name, v_geom from core.road_edges as e where e.edge_id = p_trip.edge_ids[v_n];
        v_geom := st_startpoint(core.cut_street(v_geom, p_utm_srid, p_trip.fractions[v_n], p_trip.fractions[v_n]));
        stops[v_n] := v_geom::point;
        continue when not p_options -> 'waypoints' @> to_jsonb(v_n - 1);
        waypoints := concat(
            waypoints || ',', '{"name":', to_json(coalesce(v_name, '')), ',"location":', core.osrm_position(stops[v_n]),
            ',"distance":', core.rounded(st_distance(v_geom::geography, core.requested_stop(p_options, v_n)::geometry::geography), 0.1),
            ',"hint":""}');
    end loop;
    waypoints := '[' || waypoints || ']';
end
$$;

comment on function core.osrm_waypoints(core.trip, integer, jsonb) is
'Returns a trip''s start, stops and destination, snapped to the streets, and OSRM''s waypoints as JSON text. p_options comes from core.guidance_options.';
grant execute on function core.osrm_waypoints(core.trip, integer, jsonb) to saferoute_api;
