create or replace function core.doubled_crimes_notes(p_time_zone text) returns text[]
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
as $$
with stored as materialized (
    select d.*
    from (
        select array_agg(distinct c.stood_in) as cells, min(c.stood_at) as since, max(c.stood_at) as until
        from core.crime_candidates as c
        where c.action = 'kept' and core.has_digest_id(c.source_id)
        group by date_trunc('month', c.stood_at, 'UTC')
    ) as m
    cross join lateral core.crimes_in_cells(m.cells, m.since, m.until) as d
),

crimes as (
    select d.source, d.occurred_at, d.time_precision, d.published_category, d.geom, false as is_new
    from stored as d
    inner join core.crime_candidates as c on d.source = c.source and d.source_id = c.source_id and c.action = 'kept'
    union all
    select c.source, c.occurred_at, c.time_precision, c.published_category, c.geom, true as is_new
    from core.crime_candidates as c
    where c.action = 'loaded' and exists (select from stored)
),

alike as (
    select least(count(*) filter (where c.is_new), count(*) filter (where not c.is_new)) as pairs
    from crimes as c
    group by
        c.source, date_trunc('month', c.occurred_at, p_time_zone), lower(c.published_category), st_geohash(c.geom, 8)
    having min(c.time_precision) filter (where c.is_new) <> min(c.time_precision) filter (where not c.is_new)
)

select array(
    select format(
        'About %s of them match a new row whose time is more or less precise, so they probably count twice. '
        'Run `saferoute cities remove-source`, and import only one version of each month', sum(a.pairs)
    )
    from alike as a
    having sum(a.pairs) >= 10
)
$$;

comment on function core.doubled_crimes_notes(text) is
'Returns a warning for the import''s summary if stored crimes without ids are kept although new rows have their '
'month, kind and place. A file that changes the precision of its times cannot always be matched row by row.';
