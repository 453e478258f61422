create or replace function core.house_at(p_city_id integer, p_position geometry, p_country text) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
as $$
declare
    v_house constant geometry := core.expand_metres(p_position, 2);
    v_around constant geometry := core.expand_metres(p_position, 150);
    -- Addresses are indexed by their street, which need not be the nearest one.
    v_streets constant text[] := array(
        select distinct r.name from core.road_edges as r
        where r.geom && v_around and r.city_id + 0 = p_city_id and r.name is not null
    );
begin
    return (
        with houses as (
            select a.street, a.geom, array_agg(a.house_number order by a.number, a.house_number) as numbers
            from core.addresses as a
            where a.city_id = p_city_id and a.street = any(v_streets) and a.geom && v_house
            group by a.street, a.geom
        )

        -- One building may have several numbers, and the position does not say which was meant.
        select core.address_text(
            h.street collate "default",
            concat_ws('-', h.numbers[1], nullif(h.numbers[cardinality(h.numbers)], h.numbers[1])), p_country
        )
        from houses as h
        order by st_distance(h.geom, p_position), h.street
        limit 1
    );
end
$$;

comment on function core.house_at(integer, geometry, text) is
'Returns the address that the map has within about 2 m of a position (EPSG:4326), as the search writes it, or null.';
grant execute on function core.house_at(integer, geometry, text) to saferoute_api;
