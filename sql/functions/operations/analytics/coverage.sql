create or replace function analytics.coverage(
    area geometry, since date default null, until date default null,
    out covered_share real, out covered_days integer, out days integer
)
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select c.covered_share, c.covered_days, c.days from core.area_coverage(core.as_area(area, 'area'), since, until) as c
$$;

comment on function analytics.coverage(geometry, date, date) is
'Says how much of a question to crimes_in the data can answer. Of the `days` from `since` until the day before '
'`until`, `covered_days` have data. On those days, the sources cover a mean `covered_share` of the area, from 0 to 1. '
'The period defaults to that of the city''s data.';
grant execute on function analytics.coverage(geometry, date, date) to analyst;
