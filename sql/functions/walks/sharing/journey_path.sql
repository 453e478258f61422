create or replace function core.journey_path(p_journey core.journeys, p_since_seq bigint, p_precision text) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set constraint_exclusion = 'off'
set max_parallel_workers_per_gather = '0'
-- Only the primary key gives the order without a sort. core.unseen_points explains why the other index must be avoided.
set enable_sort = 'off'
set jit = 'off'
as $$
declare
    v_since timestamptz := greatest(
        p_journey.points_from,
        timestamptz 'epoch' + least(greatest(p_since_seq, 0), 4102444800000000) * interval '1 microsecond'
    );
    v_places geometry [];
    v_times timestamptz [];
    v_accuracies real [];
begin
    select
        array_agg(n.geom order by n.recorded_at, n.cell),
        array_agg(n.recorded_at order by n.recorded_at, n.cell),
        array_agg(n.accuracy_m order by n.recorded_at, n.cell)
    into v_places, v_times, v_accuracies
    from (
        select p.recorded_at, p.cell, p.geom, p.accuracy_m
        from core.journey_points as p
        where p.journey_id = p_journey.journey_id
            -- Read two minutes of earlier positions too, because a GPS jump can only be recognised by comparison with
            -- its neighbours.
            and p.recorded_at > v_since - interval '2 minutes'
            and p.recorded_at <= clock_timestamp() + core.clock_tolerance()
            and core.position_quality(p.accuracy_m) in ('good', 'poor')
            and p.recorded_at >= p_journey.points_from
            and p.recorded_at < p_journey.points_until
            and p.cell = any(p_journey.cells)
        order by p.recorded_at desc
        limit 2000
    ) as n;
    return (
        select json_agg(json_build_array(st_x(c.geom), st_y(c.geom), core.microseconds(c.recorded_at)) order by c.recorded_at)
        from (
            select n.recorded_at, n.geom, lag(n.geom) over (order by n.recorded_at) as geom_before
            from (
                select p.recorded_at, core.coarse_position(p.geom, p_precision) as geom
                from core.line_points(v_places, v_times, v_accuracies) as p
                where p.is_drawn and p.recorded_at > v_since
            ) as n
        ) as c
        where p_precision = 'exact' or c.geom_before is null or not st_equals(c.geom, c.geom_before)
    );
end
$$;

comment on function core.journey_path(core.journeys, bigint, text) is
'Returns the newest 2,000 positions of a walk that were recorded after p_since_seq (microseconds since 1970), or null if there are none. They come oldest first, each as [lon, lat, seq]. Inaccurate and implausible positions are left out. If p_precision coarsens the positions, consecutive duplicates are left out too.';
grant execute on function core.journey_path(core.journeys, bigint, text) to saferoute_live;
