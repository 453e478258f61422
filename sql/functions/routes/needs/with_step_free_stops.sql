create or replace function core.with_step_free_stops(
    p_trip core.trip, p_stops geometry[], p_utm_srid integer, p_when core.time_window
) returns core.trip
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_stop record;
    v_at point;
    v_distance_m float8;
    v_obstacle text;
    v_access constant text := core.wheelchair_access(p_trip.to_city_id, p_stops[cardinality(p_stops)]);
begin
    if v_access = 'no' then
        p_trip.to_obstacle := 'inaccessible';
    elsif v_access = 'limited' and coalesce(p_trip.to_obstacle, 'steps') = 'steps' then
        p_trip.to_obstacle := 'partly_accessible';
    end if;
    for v_n in 1..cardinality(p_stops) loop
        v_stop := core.step_free_stop(
            p_trip.edge_ids[v_n], p_trip.fractions[v_n], p_trip.edge_ids[:v_n - 1] || p_trip.edge_ids[v_n + 1:],
            p_when);
        if v_stop.edge_id is null then
            perform core.fail_on_argument(
                'SR012', 'The map shows no step-free way to within 50 m of the start, a stop or the destination.',
                'step_free');
        end if;
        continue when v_stop.edge_id = p_trip.edge_ids[v_n];
        v_at := core.link_point(v_stop.edge_id, v_stop.fraction);
        v_distance_m := v_at <-> st_transform(p_stops[v_n], p_utm_srid)::point;
        -- A stop at the very foot of some steps only changes its edge.
        v_obstacle := case
            when v_at <-> core.link_point(p_trip.edge_ids[v_n], p_trip.fractions[v_n]) > 0.1 then 'steps'
        end;
        p_trip.edge_ids[v_n] := v_stop.edge_id;
        p_trip.fractions[v_n] := v_stop.fraction;
        if v_n = 1 then
            p_trip.from_distance_m := v_distance_m;
            p_trip.from_obstacle := coalesce(v_obstacle, p_trip.from_obstacle);
        elsif v_n = cardinality(p_stops) then
            p_trip.to_distance_m := v_distance_m;
            p_trip.to_obstacle := coalesce(v_obstacle, p_trip.to_obstacle);
        elsif v_obstacle is not null then
            p_trip.needs_notice := concat_ws(' ', p_trip.needs_notice, format(
                'The walk passes %s m from stop %s, to which no step-free way leads.', round(v_distance_m), v_n - 1));
        end if;
    end loop;
    return p_trip;
end
$$;

comment on function core.with_step_free_stops(core.trip, geometry[], integer, core.time_window) is
'Applies core.step_free_stop to each stop of a trip. An end that is moved gets the obstacle "steps", and any other '
'destination that of its core.wheelchair_access. p_stops are the requested positions (EPSG:4326).';
grant execute on function core.with_step_free_stops(core.trip, geometry[], integer, core.time_window)
to saferoute_api;
