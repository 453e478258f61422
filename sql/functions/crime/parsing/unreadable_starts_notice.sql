create or replace function core.unreadable_starts_notice(p_load core.crime_loads) returns text[]
language sql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
-- Avoid nested loops. The statistics lack the imported rows, so the planner may expect one row and choose a join that
-- takes quadratic time.
set enable_nestloop = 'off'
as $$
-- MATERIALIZED stops the outer filter from being pushed down, where it would parse the time of every row again.
with days as materialized (
    select c.line_number, core.trim_field(s.fields[(p_load.columns ->> 'time')::integer]) as started
    from core.crime_candidates as c
    inner join core.crime_staging as s on s.line_number = c.line_number
    where p_load.columns ? 'reported' and c.action = 'loaded' and c.time_precision = 'day'
)
select array(
    select format(
        '%s could not be read in %s of the rows, such as line %s (%L): the day of the report stands in',
        p_load.header[(p_load.columns ->> 'time')::integer], count(*), min(d.line_number),
        left((array_agg(d.started order by d.line_number))[1], 60)
    )
    from days as d
    where d.started <> '' and core.local_time(core.usual_time(d.started), p_load.time_zone) is null
    having count(*) > 0
)
$$;

comment on function core.unreadable_starts_notice(core.crime_loads) is
'Returns a note for the operator if the start time of some staged crimes could not be read, so that the date of the report was used instead. Otherwise returns an empty array.';
