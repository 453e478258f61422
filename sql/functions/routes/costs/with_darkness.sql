create or replace function core.with_darkness(p_trip core.trip, p_stops geometry[]) returns core.trip
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_duration constant interval := core.likely_duration(
        st_length(st_makeline(p_stops)::geography, false), p_trip.speed_mps);
    v_daylight constant interval := core.daylight_left(p_stops[1], p_trip.depart_at);
    v_trip core.trip := p_trip;
begin
    v_trip.daylight_m := date_part('epoch', v_daylight) * p_trip.speed_mps;
    v_trip.is_dark := (v_duration >= v_daylight) is true;
    v_trip.lamps_off := case
        when v_trip.is_dark then core.lamps_off(array[p_trip.city_id, p_trip.to_city_id], p_trip.depart_at, v_duration)
    end;
    return v_trip;
end
$$;

comment on function core.with_darkness(core.trip, geometry[]) is
'Sets daylight_m, is_dark and lamps_off for a trip through these stops (EPSG:4326), before its length is known.';
grant execute on function core.with_darkness(core.trip, geometry[]) to saferoute_api;
