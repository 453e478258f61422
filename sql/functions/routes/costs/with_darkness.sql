create or replace function core.with_darkness(p_trip core.trip, p_stops geometry[], p_length_m float8 default null)
returns core.trip
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_duration constant interval := coalesce(
        core.walk_duration(p_length_m, p_trip.speed_mps),
        core.likely_duration(st_length(st_makeline(p_stops)::geography, false), p_trip.speed_mps));
    v_trip core.trip := p_trip;
begin
    v_trip.is_dark := core.is_dark(p_stops[1], p_trip.depart_at, v_duration);
    v_trip.lamps_off := case
        when v_trip.is_dark then core.lamps_off(array[p_trip.city_id, p_trip.to_city_id], p_trip.depart_at, v_duration)
    end;
    return v_trip;
end
$$;

comment on function core.with_darkness(core.trip, geometry[], float8) is
'Sets is_dark and lamps_off for a trip through these stops (EPSG:4326). Without p_length_m, it estimates the '
'length.';
grant execute on function core.with_darkness(core.trip, geometry[], float8) to saferoute_api;
