create or replace function core.edition_sides(p_load core.crime_loads)
returns table (
    source text, source_id text, side text, local_time timestamp, time_precision text, category text, name text,
    geom geometry, is_inside boolean
)
language sql stable strict security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
with missing as (
    select c.* from core.crime_candidates as c
    where c.action in ('removed', 'nearby') and c.reason is null
        and (core.has_digest_id(c.source_id) or not p_load.columns ? 'id')
        and exists (select from core.crime_candidates as n where n.action = 'loaded')
),

sides as (
    select
        d.source, d.source_id, 'stored' as side, d.occurred_at, d.time_precision, d.category, d.published_category,
        d.geom, m.published_at
    from core.crimes_in_cells(array(select stood_in from missing), array(select stood_at from missing)) as d
    inner join missing as m on d.source = m.source and d.source_id = m.source_id
    union all
    select
        c.source, c.source_id, case c.action when 'loaded' then 'file' else 'both' end as side, c.occurred_at,
        c.time_precision, c.category, c.published_category, c.geom, c.published_at
    from core.crime_candidates as c
    where c.action in ('loaded', 'replaced', 'unchanged') and exists (select from missing)
),

-- A crime of which only the day or month is known lasts for that day or month.
crimes as (
    select
        s.*, s.published_at as since,
        s.published_at + ('1 ' || replace(s.time_precision, 'exact', 'second'))::interval as until
    from sides as s
),

common_periods as (
    select
        source,
        greatest(min(since) filter (where side <> 'file'), min(since) filter (where side <> 'stored')) as since,
        least(max(until) filter (where side <> 'file'), max(until) filter (where side <> 'stored')) as until,
        -- A corrected time zone moves crimes out of the common period, but by less than a day.
        interval '1 day' as margin
    from crimes
    group by source
)

select
    c.source, c.source_id, c.side, timezone(p_load.time_zone, c.occurred_at) as local_time, c.time_precision,
    c.category, lower(c.published_category) as name, c.geom, c.since < p.until and c.until > p.since as is_inside
from crimes as c inner join common_periods as p on c.source = p.source
where c.since < p.until + p.margin and c.until + p.margin > p.since
$$;

comment on function core.edition_sides(core.crime_loads) is
'Returns the stored crimes without ids that the imported file lacks, and the file''s rows, in and beside the period '
'that both cover. It returns nothing unless a crime is missing and a row is new. See core.edition_crimes.';
