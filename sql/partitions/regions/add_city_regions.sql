create or replace function core.add_city_regions(p_city_id integer) returns bigint
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_city core.cities;
    v_added bigint;
begin
    select c.* into strict v_city from core.cities as c where c.city_id = p_city_id;
    -- Do not create the regions' leaf partitions here, because the calling import would hold the locks that this takes
    -- until it ends. Time partitions that are created later get them automatically, and core.fill_plan lists the
    -- existing time partitions that need them.
    insert into core.regions (prefix, label)
    select distinct n.prefix, v_city.name
    from unnest(core.geohash_cover(v_city.walkable_bounds, 4)) as u (cell)
    cross join lateral core.new_region_for(u.cell) as n (prefix)
    where n.prefix is not null
    on conflict (prefix) do nothing;
    get diagnostics v_added = row_count;
    return v_added;
end
$$;

comment on function core.add_city_regions(integer) is
'Adds regions for the parts of a city''s walkable bounds that have none, and returns their number. Existing rows stay '
'in the default partitions until `saferoute partitions regions fill` moves them.';
