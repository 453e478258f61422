create or replace function core.crime_import_summary(p_city core.cities) returns jsonb
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
with file as (
    select f.examples, f.notes, f.left_out from core.crime_files as f where f.city_id = (p_city).city_id order by f.read_at desc limit 1
)
select jsonb_build_object(
    'read', count(*) filter (where c.action <> 'removed') + coalesce((select sum(r.value::bigint) from file as f, jsonb_each_text(f.left_out) as r), 0),
    'left_out', coalesce((select f.left_out from file as f), '{}'),
    'loaded', count(*) filter (where c.action = 'loaded'),
    'replaced', count(*) filter (where c.action = 'replaced'),
    'unchanged', count(*) filter (where c.action = 'unchanged'),
    'removed', count(*) filter (where c.action = 'removed'),
    'rejected', (
        select coalesce(jsonb_object_agg(r.reason, r.rows), '{}')
        from (select x.reason, count(*) as rows from core.crime_candidates as x where x.action = 'rejected' group by x.reason) as r
    ),
    'examples', coalesce((select f.examples from file as f), '{}'),
    'notes', coalesce((select f.notes from file as f), '{}'),
    'hours', (
        select jsonb_agg(coalesce(n.rows, 0) order by h.hour)
        from generate_series(0, 23) as h (hour)
        left join (
            select date_part('hour', x.occurred_at at time zone (p_city).time_zone) as hour, count(*) as rows
            from core.crime_candidates as x
            where x.action <> 'rejected' and core.has_hour(x.time_precision, x.occurred_at)
            group by 1
        ) as n on n.hour = h.hour
    ),
    'newest', (max(c.occurred_at) filter (where c.action not in ('rejected', 'removed')) at time zone (p_city).time_zone)::date,
    'without_hour', count(*) filter (where c.action <> 'rejected' and not core.has_hour(c.time_precision, c.occurred_at)),
    'outside_the_streets', count(*) filter (where not c.geom && (p_city).walkable_bounds and c.action <> 'rejected'),
    'unknown_categories', (
        with others as (
            select core.unmarked_name(x.published_category) as published_category, count(*) as rows
            from core.crime_candidates as x
            where x.action in ('loaded', 'replaced', 'unchanged') and x.category = 'other'
            group by 1
        )
        select coalesce(jsonb_object_agg(o.published_category, o.rows), '{}')
        from others as o
        inner join core.crime_categories_of(array(select u.published_category from others as u)) as n
            on n.published_category = o.published_category
        where n.category is null
    ),
    'coverage', (
        select coalesce(jsonb_agg(jsonb_build_object(
            'source', v.source,
            'square_km', round((st_area(v.area::geography) / 1e6)::numeric, 1),
            'since', (lower(v.covered_period) at time zone (p_city).time_zone)::date,
            'until', ((upper(v.covered_period) - interval '1 second') at time zone (p_city).time_zone)::date,
            'missing', core.missing_months(v.covered_period, (p_city).time_zone),
            'reports_on', coalesce(
                core.reports_on(v.source),
                case when core.is_source_hidden(v.source, p_is_for_risk => true) then 'hidden crimes alone' end
            )
        ) order by v.source), '[]')
        from core.crime_coverage as v
        where v.city_id = (p_city).city_id
            and exists (select from core.crime_candidates as x where x.source = v.source and x.action <> 'rejected')
    )
)
from core.crime_candidates as c
$$;

comment on function core.crime_import_summary(core.cities) is
'Returns the summary of an import as JSON. It counts the rows by action and the left-out and rejected rows by reason, with the first example of each reason ({"time": {"line": 12, "value": "Date is ''2019-W10''"}}). It also counts the crimes in each local hour, those without an hour, and those outside the city''s walkable bounds. Finally it lists notes on how the file was read, the crime names that map to no category, and each source''s coverage.';
