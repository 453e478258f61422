create or replace function core.unseen_points(
    p_journey_ids uuid[], p_heard_at timestamptz[], p_now timestamptz, p_limit integer
) returns table (journey_id uuid, points core.journey_points[])
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set constraint_exclusion = 'off'
set max_parallel_workers_per_gather = '0'
set enable_seqscan = 'off'
set enable_sort = 'off'
set jit = off
set datestyle = 'ISO'
as $$
declare
    -- Planning takes 0.2 ms for each leaf partition, so the plan is kept. The days are constants in the statement,
    -- because a kept plan would otherwise hold and lock the partitions of every day.
    c_query constant text := $query$
        select u.journey_id, (array_agg(f.point order by f.recorded_at, j.cell collate "C"))[:$5]
        from unnest($1::uuid[], $2::timestamptz[]) as u (journey_id, heard_at)
        cross join lateral (
            select unnest(i.cells) as cell, greatest(u.heard_at, $3::timestamptz) as after
            from core.journeys as i
            where i.journey_id = u.journey_id
        ) as j
        cross join lateral (
            select p as point, p.recorded_at
            from core.journey_points as p
            -- Read one cell at a time, because pruning at run time works with a single value but not with an array.
            where p.journey_id = any(array[u.journey_id]) and p.cell = j.cell collate "C"
                and p.recorded_at > j.after and p.recorded_at <= $4::timestamptz
                and p.recorded_at >= %L and p.recorded_at < %L
            -- Only the primary key gives this order without a sort; ANY keeps the planner from dropping its first
            -- column. Statistics never include the newest positions, so the index on cell and time would look as
            -- cheap, although it reads the positions of every walker in the cell.
            order by p.journey_id, p.recorded_at
            limit $5::integer
        ) as f
        group by u.journey_id
    $query$;
    v_since constant timestamptz := p_now - interval '1 day';
    v_until constant timestamptz := p_now + core.clock_tolerance();
    v_end constant timestamptz := date_trunc('day', v_until, 'UTC') + interval '24 hours';
    v_start timestamptz;
    v_name text;
begin
    -- If the clock of a phone is set back, its positions are ignored until they are newer than the last one read.
    if p_journey_ids is null then
        return;
    end if;
    select date_trunc('day', least(min(greatest(h.at, v_since)), v_until), 'UTC') into v_start
    from unnest(p_heard_at) as h (at);
    -- A session keeps one statement for each number of days, and replaces it when the days change.
    v_name := 'unseen_points_' || extract(day from v_end - v_start);
    perform core.prepare_statement(v_name, format(c_query, v_start, v_end));
    return query execute format(
        'execute %I(%L, %L, %L, %L, %L)', v_name, p_journey_ids, p_heard_at, v_since, v_until, p_limit
    );
end
$$;

comment on function core.unseen_points(uuid[], timestamptz[], timestamptz, integer) is
'Returns each walk''s first p_limit positions after its entry in p_heard_at, in time order. It reads only the last '
'day. A walk without such positions has no row.';
grant execute on function core.unseen_points(uuid[], timestamptz[], timestamptz, integer) to saferoute_tasks;
