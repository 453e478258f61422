create or replace function core.estimated_arrival(p_watch core.watches, p_at_m geometry, p_at timestamptz) returns timestamptz
language sql stable parallel safe security invoker
as $$
select p_at + make_interval(secs => case
    when p_watch.is_riding then null
    when p_watch.route_m is not null
        -- On a round trip, the position alone cannot show whether the walker is at the start or at the end. Such a
        -- route therefore has 24 evenly spaced checkpoints. If the walker has not yet passed n of them, assume that at
        -- least n/24 of the route remains.
        then greatest(1 - public.st_linelocatepoint(p_watch.route_m, p_at_m), public.st_numgeometries(p_watch.checkpoints_m) / 24.0)
            * public.st_length(p_watch.route_m) + public.st_distance(p_watch.route_m, p_at_m)
    else public.st_distance(p_watch.destination_m, p_at_m) * 1.3
end / least(greatest(
    coalesce(p_watch.pace_mps, p_watch.stated_pace_mps, core.walking_speed()), least(p_watch.stated_pace_mps, 0.7)
), 2.5))
$$;

comment on function core.estimated_arrival(core.watches, geometry, timestamptz) is
'Estimates the arrival time of a walker who was at position p_at_m (projected coordinates, in metres) at time p_at. The remaining distance is the rest of the planned route. Without a route, it is the straight line to the destination plus 30 %, because streets are not straight. The walker''s pace is clamped to between 0.7 and 2.5 m/s, unless she has stated a slower one. Returns null if the destination is unknown, and on a ride, whose roads and traffic we do not know. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.estimated_arrival(core.watches, geometry, timestamptz) to saferoute_tasks, saferoute_api;
