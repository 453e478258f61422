create or replace function core.ferry_between(p_city core.cities, p_component integer, p_other integer) returns text
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Accept a ferry that ends this far from a street, because its pier is often not mapped as a way.
    v_reach_m constant float8 := 200;
begin
    return (
        select coalesce('the ferry "' || f.name || '"', 'a ferry')
        from core.road_surroundings as f
        cross join lateral (values (st_startpoint(f.geom)), (st_endpoint(f.geom))) as e (pier)
        where f.city_id = p_city.city_id and f.kind = 'ferry'
        -- Group by name, because one ferry line may consist of several ways.
        group by f.name, case when f.name is null then f.surrounding_id end
        having bool_or((core.nearest_street(p_city, e.pier, p_component)).distance_m <= v_reach_m)
            and bool_or((core.nearest_street(p_city, e.pier, p_other)).distance_m <= v_reach_m)
        order by f.name
        limit 1
    );
end
$$;

comment on function core.ferry_between(core.cities, integer, integer) is
'Returns a phrase that names a ferry between two components of a city''s street network, or null if the map has none.';
grant execute on function core.ferry_between(core.cities, integer, integer) to saferoute_api;
