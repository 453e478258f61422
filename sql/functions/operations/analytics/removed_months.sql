create or replace function analytics.removed_months(p_time_zone text) returns tstzmultirange
language plpgsql stable strict parallel safe security definer
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
begin
    -- A London crime that is known only as "June" lies in the partition of May, because partitions are bounded in UTC.
    -- So a partition takes with it the whole local month in which it ends.
    return (
        select coalesce(range_agg(tstzrange(r.since, (m.start + interval '1 month') at time zone p_time_zone)), '{}')
        from (
            select unnest(core.absent_periods('core.crime_data')) as since
            union
            select i.lower_bound from core.incomplete_crime_months as i
        ) as r
        cross join date_trunc('month', (r.since + interval '1 month -1 s') at time zone p_time_zone) as m (start)
    );
end
$$;

comment on function analytics.removed_months(text) is
'Returns the times whose crimes have been retired, detached or lost, for a city in the given time zone.';
grant execute on function analytics.removed_months(text) to analyst;
