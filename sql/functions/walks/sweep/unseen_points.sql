create or replace function core.unseen_points(p_journey_ids uuid[], p_heard_at timestamptz[], p_now timestamptz, p_limit integer)
returns table (journey_id uuid, points core.journey_points[])
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set constraint_exclusion = 'off'
set max_parallel_workers_per_gather = '0'
set enable_sort = 'off'
set jit = off
as $$
declare
    v_until constant timestamptz := p_now + core.clock_tolerance();
    v_since timestamptz;
    v_journey_ids uuid [];
    v_cells text [];
    v_after timestamptz [];
    v_all_cells text [];
begin
    if p_journey_ids is null then
        return;
    end if;
    -- Put the days and cells into variables, so that the second query plans only their partitions. Planning all
    -- partitions takes about a second in a large city.
    select array_agg(u.journey_id), array_agg(j.cell), array_agg(j.after), min(j.after), array_agg(distinct j.cell)
    into v_journey_ids, v_cells, v_after, v_since, v_all_cells
    from unnest(p_journey_ids, p_heard_at) as u (journey_id, heard_at)
    cross join lateral (
        select unnest(i.cells) as cell, greatest(u.heard_at, i.points_from - interval '1 microsecond', p_now - interval '1 day') as after
        from core.journeys as i
        where i.journey_id = u.journey_id
    ) as j;
    return query
    select u.journey_id, (array_agg(f.point order by f.recorded_at, u.cell collate "C"))[:p_limit]
    from unnest(v_journey_ids, v_cells, v_after) as u (journey_id, cell, after)
    cross join lateral (
        select p as point, p.recorded_at
        from core.journey_points as p
        -- Read one cell at a time, because pruning at run time works with a single value but not with an array.
        where p.journey_id = any(array[u.journey_id]) and p.cell = u.cell collate "C" and p.recorded_at > u.after
            and p.cell = any(v_all_cells) and p.recorded_at > v_since and p.recorded_at <= v_until
        -- Only the primary key gives this order without a sort; ANY keeps the planner from dropping its first column.
        -- Statistics never include the newest positions, so the index on cell and time would look as cheap, although it
        -- reads the positions of every walker in the cell.
        order by p.journey_id, p.recorded_at
        limit p_limit
    ) as f
    group by u.journey_id;
end
$$;

comment on function core.unseen_points(uuid[], timestamptz[], timestamptz, integer) is
'Returns each walk''s first p_limit positions after its entry in p_heard_at, in time order. It reads only the last day. A walk without such positions has no row.';
grant execute on function core.unseen_points(uuid[], timestamptz[], timestamptz, integer) to saferoute_tasks;
