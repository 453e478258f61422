create or replace function core.with_late_points(p_watch core.watches, p_now timestamptz) returns core.watches
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_again core.watches := p_watch;
    v_points core.journey_points[];
    v_route_since constant timestamptz := (
        select greatest(p_watch.starts_at, max(e.at)) from core.journey_events as e
        where e.journey_id = p_watch.journey_id and e.reason = 'settings'
    );
begin
    select u.points into v_points
    from core.unseen_points(array[p_watch.journey_id], array[v_route_since], p_now, 10000) as u;
    if not found then
        return p_watch;
    end if;

    v_again.last_position := null;
    v_again.located_at := null;
    v_again.stop_m := null;
    v_again := (core.follow_points(v_again, core.flag_implausible_points(null, null, v_points))).watch;
    if v_again.located_at = p_watch.located_at and v_again.last_leg is null and v_again.checkpoints_m is null then
        p_watch.last_leg := null;
        p_watch.checkpoints_m := null;
        p_watch.arriving_since := v_again.arriving_since;
    end if;
    return p_watch;
end
$$;

comment on function core.with_late_points(core.watches, timestamptz) is
'Reads a walk''s positions again, and returns its watch with the progress that they show on a round trip, or on a '
'route that passes the door. The sweep skips positions that newer ones have overtaken, and would take her arrival for '
'passing by.';
grant execute on function core.with_late_points(core.watches, timestamptz) to saferoute_tasks;
