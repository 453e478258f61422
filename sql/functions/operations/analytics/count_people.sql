create or replace function core.count_people(p_leaf regclass, p_rows_written bigint) returns bigint
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_added bigint;
begin
    -- Reduce the positions to 15-minute bins first. Every time zone's offset is a multiple of 15 minutes, so a bin
    -- never spans two local hours.
    execute format(
        $q$
        insert into core.counted_people (user_id, period, cell, week_part)
        with seen as materialized (
            select distinct
                t.user_id,
                date_bin('15 minutes', t.recorded_at, '2000-01-01 00:00+00') as at,
                st_geohash(t.geom, 6) as cell
            from only %s as t
        )
        select
            s.user_id,
            date_trunc('month', s.at at time zone t.time_zone) at time zone 'UTC',
            s.cell,
            core.week_part(core.week_hour(s.at, t.time_zone))
        from seen as s
        inner join core.city_cells as c on c.cell = s.cell
        inner join core.cities as t on t.city_id = c.city_id
        union
        select s.user_id, date_trunc('hour', s.at, 'UTC'), '', 0
        from seen as s
        on conflict do nothing
        $q$, p_leaf
    );
    get diagnostics v_added = row_count;
    insert into core.counted_leaves (leaf, rows_written) values (p_leaf, p_rows_written)
    on conflict (leaf) do update set rows_written = excluded.rows_written, counted_at = now();
    return v_added;
end
$$;

comment on function core.count_people(regclass, bigint) is
'Adds the people who have positions in one leaf partition of core.journey_points to core.counted_people, and returns the number of new rows. It is idempotent. p_rows_written is the insert count that core.uncounted_leaves returned for the partition. An account erasure that ran at the same time could miss the rows added here. So only `saferoute refresh-analytics` may call this function, because that command never overlaps with an erasure.';
