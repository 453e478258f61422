create or replace function core.missing_months(p_periods tstzmultirange, p_time_zone text) returns text[]
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(array_agg(to_char(m.month, 'YYYY-MM') order by m.month), '{}')
from unnest(tstzmultirange(range_merge(p_periods)) - p_periods) as g (gap)
cross join lateral generate_series(
    -- Allow a tolerance of 12 hours at each end of the gap, because the publisher's months may begin in another time
    -- zone.
    date_trunc('month', (lower(g.gap) at time zone p_time_zone) + interval '1 month' - interval '12 hours'),
    (upper(g.gap) at time zone p_time_zone) - interval '1 month' + interval '12 hours',
    interval '1 month'
) as m (month)
$$;

comment on function core.missing_months(tstzmultirange, text) is
'Returns the whole months (YYYY-MM) that lie in the gaps between the periods.';
