create or replace function core.week_factors(
    p_city_id integer, p_week_hour integer, p_bounds box, out all_factors float8[], out street_factors float8[]
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_neighbourhoods integer[];
    v_n integer;
    v_share float8;
    v_all float8[];
    v_street float8[];
begin
    if p_week_hour is not null then
        select f.all_factors, f.street_factors into all_factors, street_factors
        from core.risk_factors as f
        where f.city_id = p_city_id and f.week_hour = p_week_hour;
        return;
    end if;
    -- Compute the weekly mean only for the neighbourhoods in this tile. A large city has thousands, and computing all
    -- of them took 200 ms per tile.
    if p_bounds is not null then
        v_neighbourhoods := array(
            select distinct l.neighbourhood from core.road_links as l where l.bounds && p_bounds and l.city_id = p_city_id
        );
    end if;
    for v_share, v_all, v_street in
        select h.share, f.all_factors, f.street_factors
        from core.risk_factors as f
        inner join core.week_hours() as h on h.week_hour = f.week_hour
        where f.city_id = p_city_id
    loop
        if all_factors is null then
            all_factors := array_fill(0::float8, array[cardinality(v_all)]);
            street_factors := all_factors;
            v_neighbourhoods := coalesce(v_neighbourhoods, array(select generate_subscripts(v_all, 1)));
        end if;
        foreach v_n in array v_neighbourhoods loop
            all_factors[v_n] := all_factors[v_n] + v_share * v_all[v_n];
            street_factors[v_n] := street_factors[v_n] + v_share * v_street[v_n];
        end loop;
    end loop;
end
$$;

comment on function core.week_factors(integer, integer, box) is
'Returns a city''s factors for core.link_risk, in the same form as core.risk_terms, at p_week_hour (see core.week_hour). If that is null, it returns their weekly mean, but only for the neighbourhoods with links in p_bounds (UTM metres; null for the whole city). The others get 0.';
grant execute on function core.week_factors(integer, integer, box) to saferoute_api;
