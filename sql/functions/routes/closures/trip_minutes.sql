create or replace function core.trip_minutes(p_trip core.trip) returns core.time_window
language sql stable parallel safe security invoker
as $$
select core.walk_minutes(p_trip.city_id, p_trip.depart_at, core.likely_duration(p_trip.straight_m, p_trip.speed_mps))
$$;

comment on function core.trip_minutes(core.trip) is
'Returns the core.walk_minutes during which a closure affects a trip. The function sets no search_path, so that '
'PostgreSQL can inline it.';
grant execute on function core.trip_minutes(core.trip) to saferoute_api;
