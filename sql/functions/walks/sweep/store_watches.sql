create or replace function core.store_watches(p_watches core.watches[]) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
-- The plan is kept, so it must use the index even if it is made while the table is still small.
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
as $$
begin
    update core.watches as w set
        heard_at = n.heard_at,
        last_position = n.last_position,
        located_at = n.located_at,
        start_m = n.start_m,
        checkpoints_m = n.checkpoints_m,
        pace_mps = n.pace_mps,
        eta = n.eta,
        arriving_since = n.arriving_since,
        off_route_since = n.off_route_since,
        off_route_points = n.off_route_points,
        strayed_at = n.strayed_at,
        is_straying_known = n.is_straying_known,
        crossed_at = n.crossed_at,
        still_since = n.still_since,
        still_at = n.still_at,
        halfway_since = n.halfway_since,
        halfway_at = n.halfway_at,
        shortest_stop = n.shortest_stop,
        battery_pct = n.battery_pct,
        is_battery_low = n.is_battery_low,
        next_look_at = n.next_look_at,
        failed_at = n.failed_at,
        answer_by = n.answer_by, heard_elsewhere_at = n.heard_elsewhere_at, last_leg = n.last_leg, stop_m = n.stop_m,
        stop_since = n.stop_since, nearest_m = n.nearest_m, skipped_look_at = n.skipped_look_at
    from unnest(p_watches) as n
    where w.journey_id = n.journey_id and w.ended_at is null;
end
$$;

comment on function core.store_watches(core.watches[]) is
'Stores what a sweep has learned about watches that it has locked. Starting the statement costs several times as much as one more row, so a sweep stores its whole batch at once. A watch that has had an event needs core.store_watch instead.';
grant execute on function core.store_watches(core.watches[]) to saferoute_tasks;
