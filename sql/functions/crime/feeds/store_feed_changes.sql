create or replace function core.store_feed_changes(p_load core.crime_loads) returns jsonb
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = 'off'
as $$
declare
    v_city constant core.cities := (select c from core.cities as c where c.city_id = p_load.city_id);
    v_summary jsonb;
begin
    perform core.write_crimes();
    update core.crime_coverage as v
    set covered_period = v.covered_period + multirange(tstzrange(upper(v.covered_period), n.until))
    from (
        select c.source, max(
            date_trunc('day', c.published_at at time zone p_load.time_zone)
            + case c.time_precision when 'month' then interval '1 month' else interval '1 day' end
        ) at time zone p_load.time_zone as until
        from core.crime_candidates as c
        where c.action in ('loaded', 'replaced')
        group by c.source
    ) as n
    where v.source = n.source and v.city_id = p_load.city_id and n.until > upper(v.covered_period);
    perform core.record_crime_loads(v_city, p_load);
    v_summary := core.crime_import_summary(v_city);
    delete from core.crime_candidates;
    delete from core.crime_staging;
    return v_summary;
end
$$;

comment on function core.store_feed_changes(core.crime_loads) is
'Applies what core.compare_feed_changes found, extends the covered period to the newest crime, and returns the summary. The covered area and the counts of rejected violence need all rows, so they stay until the next whole import.';
