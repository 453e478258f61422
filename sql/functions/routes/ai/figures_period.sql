create or replace function core.figures_period(p_city_id integer) returns tstzrange
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_known constant tstzrange := core.city_data_period(p_city_id);
    v_year constant tstzrange := tstzrange(greatest(lower(v_known), upper(v_known) - interval '1 year'), upper(v_known));
    v_absent constant timestamptz[] := (select r.absent_periods from core.city_risk as r where r.city_id = p_city_id);
begin
    if coalesce(v_absent, '{}') = '{}' then
        return nullif(v_year, '(,)');
    end if;
    return (
        select f.period
        from unnest(tstzmultirange(v_year) - (
            select range_agg(tstzrange(a.month, (a.month at time zone 'UTC' + interval '1 month') at time zone 'UTC'))
            from unnest(v_absent) as a (month)
        )) as f (period)
        order by f.period desc
        limit 1
    );
end
$$;

comment on function core.figures_period(integer) is
'Returns the time range in which route analyses count crimes: the last year of a city''s crime data. The range is shorter if the city has less than a year of data. If the partitions of some months in that year have been removed, it is the latest unbroken range that remains. Returns null if the city has no crime data.';
grant execute on function core.figures_period(integer) to saferoute_api, saferoute_tasks;
