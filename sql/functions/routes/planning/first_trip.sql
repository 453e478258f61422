create or replace function core.first_trip(p_wish core.walk_wish) returns core.trip
language plpgsql stable parallel safe security invoker
as $$
declare
    v_city constant core.cities := core.only_city(st_makeline(p_wish.stops[1], p_wish.stops[cardinality(p_wish.stops)]));
    v_map record;
begin
    -- Most trips lie in one city, and need no query.
    if v_city.city_id is not null then
        return core.plan_trip(v_city, v_city, p_wish);
    end if;
    select * into v_map from core.trip_cities(p_wish.stops[1], p_wish.stops[cardinality(p_wish.stops)]);
    return core.plan_trip(v_map.city, v_map.to_city, p_wish);
end
$$;

comment on function core.first_trip(core.walk_wish) is
'Run core.plan_trip for the first city (or pair of cities) that core.trip_cities returns. That choice nearly always has the best route.';
grant execute on function core.first_trip(core.walk_wish) to saferoute_api;
