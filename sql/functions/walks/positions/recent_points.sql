create or replace function core.recent_points(p_journey core.journeys, p_until timestamptz, p_only_usable boolean)
returns core.journey_points[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set constraint_exclusion = 'off'
set enable_sort = 'off'
set jit = 'off'
set max_parallel_workers_per_gather = '0'
as $$
declare
    -- Read only the journey's last two daily partitions, which is enough because its last day always has at least one
    -- point. The bound is computed in a variable, because interval arithmetic inside the query would prevent partition
    -- pruning at planning time.
    v_since constant timestamptz := greatest(p_journey.points_from, p_journey.points_until - interval '2 days');
begin
    return array(
        select n.point
        from (
            select p as point
            from core.journey_points as p
            where p.journey_id = any(array[p_journey.journey_id])
                and p.recorded_at >= v_since
                and p.recorded_at < p_journey.points_until
                and p.recorded_at <= p_until
                and p.cell = any(p_journey.cells)
                and (not p_only_usable or core.position_quality(p.accuracy_m) in ('good', 'poor'))
            -- As in core.unseen_points, only the primary key gives this order, so that ten rows are read.
            order by p.journey_id desc, p.recorded_at desc
            limit 10
        ) as n
        order by (n.point).recorded_at
    );
end
$$;

comment on function core.recent_points(core.journeys, timestamptz, boolean) is
'Returns the last ten positions of a journey up to p_until, oldest first. If p_only_usable is true, it considers only positions that core.position_quality rates as "good" or "poor".';
grant execute on function core.recent_points(core.journeys, timestamptz, boolean)
to saferoute_api, saferoute_live, saferoute_tasks;
