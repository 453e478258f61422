create or replace function core.uncounted_people(p_leaf regclass)
returns table (user_id uuid, period timestamptz, cell text, week_part smallint)
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
begin
    -- Reduce the positions to 15-minute bins first. Every time zone's offset is a multiple of 15 minutes, so a bin
    -- never spans two local hours.
    return query execute format(
        $q$
        with seen as materialized (
            select distinct
                t.user_id,
                date_bin('15 minutes', t.recorded_at, '2000-01-01 00:00+00') as at,
                st_geohash(t.geom, 6) as cell
            from only %s as t
        ),
        grouped (user_id, period, cell, week_part) as materialized (
            select
                s.user_id,
                date_trunc('month', s.at at time zone t.time_zone) at time zone 'UTC',
                s.cell,
                core.week_part(core.week_hour(s.at, t.time_zone))::smallint
            from seen as s
            inner join core.city_cells as c on c.cell = s.cell
            inner join core.cities as t on t.city_id = c.city_id
            union
            select s.user_id, date_trunc('hour', s.at, 'UTC'), '', 0::smallint
            from seen as s
        )
        select g.* from grouped as g
        where not exists (
            select from core.counted_people as p
            where (p.user_id, p.period, p.cell, p.week_part) = (g.user_id, g.period, g.cell, g.week_part) offset 0
        )
        $q$, p_leaf
    );
end
$$;

comment on function core.uncounted_people(regclass) is
'Returns the rows that core.counted_people lacks for the people who have positions in one leaf partition.';
