create or replace function core.trip_cities(p_from geometry, p_to geometry)
returns table (city core.cities, to_city core.cities)
language plpgsql stable strict parallel safe security invoker
as $$
declare
    v_line constant geometry := st_makeline(p_from, p_to);
    v_cities core.cities[];
    v_start core.cities;
    v_end core.cities;
begin
    city := core.only_city(v_line);
    if city.city_id is not null then
        to_city := city;
        return next;
        return;
    end if;
    v_cities := array(select c from core.cities_at(v_line) as c);
    v_start := core.city_at(p_from);
    v_end := core.city_at(p_to);
    return query
    select m.city, m.to_city
    from (
        select t.*, min(t.off_street_m) over () as least_m
        from (
            select
                k.*,
                coalesce((core.nearest_street(k.city, p_from)).distance_m, 300)
                + coalesce((core.nearest_street(k.to_city, p_to)).distance_m, 300) as off_street_m
            from (
                select v_cities[n] as city, v_cities[n] as to_city, n from generate_subscripts(v_cities, 1) as n
                union all
                select v_start, v_end, 1000 where v_start.city_id <> v_end.city_id
            ) as k
        ) as t
    ) as m
    where m.off_street_m <= m.least_m + 30
    order by m.n;
end
$$;

comment on function core.trip_cities(geometry, geometry) is
'Returns the cities whose maps should be searched for a walk, best first. Each city of core.cities_at that contains both the start and the destination (EPSG:4326) comes first. If the two lie in different cities, that pair of cities follows. A choice is left out if its distances from the two positions to the nearest street add up to over 30 m more than those of the choice with the nearest streets. Raises SR014 if either position is outside every city.';
grant execute on function core.trip_cities(geometry, geometry) to saferoute_api;
