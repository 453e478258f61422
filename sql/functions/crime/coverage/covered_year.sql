create or replace function core.covered_year(p_city core.cities, p_until timestamptz) returns timestamptz
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_until constant timestamp := p_until at time zone p_city.time_zone;
    v_since timestamp := v_until - interval '12 months';
    v_gap record;
begin
    for v_gap in
        select
            upper(p.period) at time zone p_city.time_zone as since,
            least(lead(lower(p.period)) over (order by p.period) at time zone p_city.time_zone, v_until) as until
        from (select range_agg(c.covered_period) as periods from core.risk_coverage as c where c.city_id = p_city.city_id) as a
        cross join unnest(a.periods) as p (period)
        order by 1 desc
    loop
        if v_gap.since < v_gap.until and v_gap.until > v_since then
            v_since := least(v_since, v_gap.since) - age(v_gap.until, greatest(v_since, v_gap.since));
        end if;
    end loop;
    return v_since at time zone p_city.time_zone;
end
$$;

comment on function core.covered_year(core.cities, timestamptz) is
'Returns the start of the period that ends at p_until and contains 12 months of the city''s crime data. Months that no source published do not count, so gaps in the data move the start further back.';
grant execute on function core.covered_year(core.cities, timestamptz) to saferoute_api;
