create or replace function core.closed_days(p_week int4multirange, p_first timestamp, p_last timestamp)
returns table (month smallint, closed int4multirange)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
with days as (
    select
        d.begins,
        (extract(epoch from d.begins) / 60)::integer as since_1970,
        1440 * (extract(isodow from d.begins)::integer - 1) as since_monday
    from (select greatest(p_first, least(p_last, localtimestamp) - interval '1 month') as earliest) as e
    cross join
        generate_series(
            date_trunc('day', e.earliest), least(p_last, e.earliest + interval '3 years'), '1 day'
        ) as d (begins)
)

select
    m.month,
    range_agg(int4range(d.since_1970 + lower(h.span) - d.since_monday, d.since_1970 + upper(h.span) - d.since_monday))
from days as d
cross join lateral unnest(p_week * int4multirange(int4range(d.since_monday, d.since_monday + 1440))) as h (span)
-- A walk is looked up by the month of its departure, which may be on the day before.
cross join
    lateral (
        values (extract(month from d.begins)::smallint), (extract(month from d.begins - interval '1 day')::smallint)
    ) as m (month)
group by m.month
$$;

comment on function core.closed_days(int4multirange, timestamp, timestamp) is
'Returns weekly hours on each day of a period, as the columns month and closed of core.road_closures. Each day needs '
'its own range, so only three years are returned, from a month before today or before the end.';
