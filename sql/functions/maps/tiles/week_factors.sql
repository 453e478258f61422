create or replace function core.week_factors(
    p_city_id integer, p_week_hour integer, out all_factors float8[], out street_factors float8[]
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_week_hour is not null then
        select f.all_factors, f.street_factors into all_factors, street_factors
        from core.risk_factors as f
        where f.city_id = p_city_id and f.week_hour = p_week_hour;
        return;
    end if;
    -- core.write_risk_factors gives all neighbourhoods the same weekly mean, so the last one stands for the city.
    -- Reading the 48 rows of core.risk_factors took most of a tile's time in a large city.
    select
        array_fill(sum(h.share * t.all_factors[core.time_of_day(h.week_part)]), array[t.neighbourhood::integer]),
        array_fill(sum(h.share * t.street_factors[core.time_of_day(h.week_part)]), array[t.neighbourhood::integer])
    into all_factors, street_factors
    from (
        select f.* from core.time_of_day_factors as f
        where f.city_id = p_city_id
        order by f.neighbourhood desc
        limit 1
    ) as t
    cross join core.week_hours() as h
    group by t.neighbourhood;
end
$$;

comment on function core.week_factors(integer, integer) is
'Returns a city''s factors for core.link_risk, in the same form as core.risk_terms, at p_week_hour (see '
'core.week_hour). If that is null, it returns their weekly mean.';
grant execute on function core.week_factors(integer, integer) to saferoute_api;
