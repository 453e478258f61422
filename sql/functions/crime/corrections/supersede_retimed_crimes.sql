create or replace function core.supersede_retimed_crimes(p_load core.crime_loads) returns void
language sql volatile strict security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
with days as materialized (
    select
        c.source, date_trunc('day', c.occurred_at, p_load.time_zone) as day, array_agg(distinct c.cell) as cells
    from core.crime_candidates as c
    where c.action in ('loaded', 'replaced', 'unchanged') and c.time_precision <> 'month'
        and exists (select from core.crime_loads as l where l.city_id = p_load.city_id)
    group by c.source, date_trunc('day', c.occurred_at, p_load.time_zone)
    having bool_or(c.action = 'loaded' and (core.has_digest_id(c.source_id) or exists (
        select from core.crime_loads as o where o.publisher = p_load.publisher and not o.columns ? 'id'
    )))
),

stored as materialized (
    select d.*, c.action
    from (
        select array_agg(distinct u.cell) as cells, min(y.day) as since, max(y.day) + interval '25 hours' as until
        from days as y cross join unnest(y.cells) as u (cell)
        group by date_trunc('month', y.day, p_load.time_zone)
    ) as m
    cross join lateral core.crimes_in_cells(m.cells, m.since, m.until) as d
    left join core.crime_candidates as c on d.source = c.source and d.source_id = c.source_id and c.action <> 'rejected'
    where (d.source, date_trunc('day', d.occurred_at, p_load.time_zone)) in (select y.source, y.day from days as y)
        and date_trunc('month', d.occurred_at, p_load.time_zone) = date_trunc('month', m.since, p_load.time_zone)
        and d.time_precision <> 'month' and core.has_digest_id(d.source_id)
),

unmatched as (
    select s.source, s.source_id, s.occurred_at, s.time_precision, s.published_category, s.geom, false as is_new
    from stored as s
    where coalesce(s.action, 'removed') = 'removed'
    union all
    select c.source, c.source_id, c.occurred_at, c.time_precision, c.published_category, c.geom, true as is_new
    from core.crime_candidates as c
    where c.action = 'loaded' and c.time_precision <> 'month' and exists (select from stored)
),

-- Each new row stands for at most one stored crime.
paired as (
    select
        u.source, u.source_id, u.is_new,
        row_number() over (alike order by u.is_new asc, t.lacks_hour desc, u.source_id asc)
        <= count(*) filter (where u.is_new) over alike as has_row,
        bool_or(t.lacks_hour) over alike and min(t.moment) over alike <> max(t.moment) over alike as is_retimed
    from unmatched as u
    cross join lateral (
        select
            u.occurred_at || u.time_precision as moment,
            -- A few placeholder times among real ones are stored as exact.
            u.time_precision = 'day'
            or (u.occurred_at at time zone p_load.time_zone)::time in ('00:00', '00:01', '12:00') as lacks_hour
    ) as t
    window alike as (
        partition by
            date_trunc('day', u.occurred_at, p_load.time_zone), st_geohash(u.geom, 9), u.source,
            lower(u.published_category)
    )
),

judged as (
    select
        s.*, p.has_row and p.is_retimed as is_retimed,
        avg(coalesce(p.has_row, true)::integer) over (
            partition by s.source, date_trunc('month', s.occurred_at, p_load.time_zone)
        ) >= 0.8 as is_file_whole,
        avg(coalesce(p.has_row, true)::integer) over (partition by s.source, lower(s.published_category)) >= 0.8
        and count(*) filter (where p.has_row and p.is_retimed) over (partition by s.source) >= 10 as is_kind_whole
    from stored as s
    left join paired as p on s.source = p.source and s.source_id = p.source_id and not p.is_new
),

-- A feed has already marked the rows that it has withdrawn.
withdrawn as (
    update core.crime_candidates as c set reason = 'superseded'
    from judged as j
    where j.is_retimed and c.action = 'removed' and (c.source, c.source_id) = (j.source, j.source_id)
    returning 1
),

missing as (
    insert into core.crime_candidates (source, source_id, published_at, action, reason, stood_at, stood_in)
    select j.source, j.source_id, j.occurred_at as published_at, 'removed', 'superseded', j.occurred_at, j.cell
    from judged as j
    where j.is_retimed and (j.is_file_whole or j.is_kind_whole) and j.action is null
    returning 1
)

update core.crime_files as f set notes = f.notes || format(
    'Rows that add or drop the hour of a stored crime: %s. The earlier versions were removed', n.crimes
)
from (select (select count(*) from withdrawn) + (select count(*) from missing) as crimes) as n
where n.crimes > 0 and f.city_id = p_load.city_id and f.file_digest = p_load.file_digest
$$;

comment on function core.supersede_retimed_crimes(core.crime_loads) is
'Marks a stored crime without a publisher''s id for removal if a new row has its day, place and kind, and one of the '
'two lacks the hour. The file must have 80 % of the stored crimes of those days, or the row may be another crime. '
'If ten rows match, 80 % of the crimes of that kind are enough.';
