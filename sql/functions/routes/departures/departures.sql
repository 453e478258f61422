create or replace function core.departures(p_trip core.trip, p_stops geometry[], p_hours integer) returns core.trip[]
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_trip core.trip := p_trip;
    v_trips core.trip[] := array[p_trip];
begin
    -- Use full hours only, because the risk changes only on the hour.
    for v_n in 1..p_hours loop
        v_trip.depart_at := date_trunc('hour', p_trip.depart_at) + make_interval(hours => v_n);
        v_trips := v_trips || core.with_darkness(v_trip, p_stops);
    end loop;
    return v_trips;
end
$$;

comment on function core.departures(core.trip, geometry[], integer) is
'Returns an array of copies of a trip with different departure times: first the requested time, then each of the next p_hours full hours.';
grant execute on function core.departures(core.trip, geometry[], integer) to saferoute_api;
