create or replace function core.file_periods(p_load core.crime_loads) returns table (source text, period tstzmultirange)
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
with days as (
    select distinct
        c.source, date_trunc('day', timezone(p_load.time_zone, c.published_at)) as since,
        case c.time_precision when 'month' then interval '1 month' else interval '1 day' end as length
    from core.crime_candidates as c
    where c.action in ('loaded', 'replaced', 'unchanged')
)

select
    d.source,
    range_agg(tstzrange(
        timezone(p_load.time_zone, date_trunc('month', d.since)),
        timezone(p_load.time_zone, date_trunc('month', d.since) + interval '1 month')
    )) * multirange(tstzrange(
        timezone(p_load.time_zone, min(d.since)), timezone(p_load.time_zone, max(d.since + d.length))
    )) as period
from days as d
group by d.source
$$;

comment on function core.file_periods(core.crime_loads) is
'Returns the period of the imported file for each of its sources: the days from its first crime to its last, without '
'the months in which it has none.';
