create or replace function core.join_periods(p_periods tstzmultirange, p_time_zone text) returns tstzmultirange
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select p_periods + coalesce(range_agg(g.gap), '{}')
from unnest(tstzmultirange(range_merge(p_periods)) - p_periods) as g (gap)
-- Close the gap if it contains no whole calendar month.
where upper(g.gap) at time zone p_time_zone
    < date_trunc('month', (lower(g.gap) at time zone p_time_zone) + interval '1 month' - interval '1 microsecond') + interval '1 month'
$$;

comment on function core.join_periods(tstzmultirange, text) is
'Merges periods that have no whole month between them, because a few days without a crime do not mean that the source stopped reporting.';
