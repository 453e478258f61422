create or replace function core.keep_aged_crimes(p_load core.crime_loads) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
declare
    -- Late reports reach back into days that the window has left. They are less than this share of a download.
    v_late_share constant numeric := 0.25;
    -- Such a day lacks more than this many crimes for each row that it has, and these few besides.
    v_omitted_per_row constant integer := 2;
    v_few constant integer := 3;
    -- The window may begin within the next day, so only the day after that is surely whole.
    v_until_whole constant interval := '2 days';
begin
    with crimes as materialized (
        select m.source, m.source_id, m.published_at, true as is_omitted
        from core.missing_crimes() as m where m.fate = 'omitted'
        union all
        select c.source, c.source_id, c.published_at, false as is_omitted
        from core.crime_candidates as c where c.action in ('loaded', 'replaced', 'unchanged')
    ),

    days as (
        select
            c.source, date_trunc('day', c.published_at, p_load.time_zone) as since,
            min(c.published_at) filter (where not c.is_omitted) as first_row_at,
            count(*) filter (where not c.is_omitted) as offered, count(*) filter (where c.is_omitted) as omitted
        from crimes as c
        group by c.source, date_trunc('day', c.published_at, p_load.time_zone)
    ),

    judged as (
        select
            d.*,
            d.omitted > v_omitted_per_row * d.offered + v_few
            and sum(d.offered) over (partition by d.source order by d.since)
            < v_late_share * sum(d.offered) over (partition by d.source) as is_left
        from days as d
    ),

    windows as (
        select j.source, greatest(min(j.first_row_at), max(j.since) filter (where j.is_left) + v_until_whole) as since
        from judged as j
        group by j.source
    )

    update core.crime_candidates as c set action = 'kept'
    from crimes as m inner join windows as w on m.source = w.source
    where c.action = 'removed' and c.source = m.source and c.source_id = m.source_id
        and m.is_omitted and (m.published_at >= w.since) is not true;
end
$$;

comment on function core.keep_aged_crimes(core.crime_loads) is
'Marks as kept the missing crimes that are older than a feed''s window. A table of the last 30 days or three years '
'drops them because of their age, and does not withdraw them.';
