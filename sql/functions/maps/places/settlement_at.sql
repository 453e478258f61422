create or replace function core.settlement_at(p_position geometry, p_city_name text, out area text, out town text)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set jit = 'off'
as $$
declare
    v_box constant geometry := core.expand_metres(p_position, 2000);
begin
    -- Assume a typical radius for each kind of settlement, because the map gives settlements as points. The radius ends
    -- at a boundary.
    select left(p.name, 60), case when p.kind in ('town', 'village') then left(p.name, 60) end into area, town
    from core.places as p
    cross join lateral (
        select core.metres_apart(p_position, p.geom) / core.settlement_radius(p.kind)
    ) as d (share)
    where p.kind in ('town', 'village', 'hamlet', 'suburb', 'quarter', 'neighbourhood')
        and p.geom && v_box and d.share < 1 and p.name <> p_city_name
        and not exists (
            select from core.boundaries as b
            where b.geom && v_box and st_intersects(b.geom, p_position) <> st_intersects(b.geom, p.geom))
    order by d.share
    limit 1;
    if town is null then
        select nullif(left(b.town, 60), p_city_name) into town
        from core.boundaries as b
        where st_intersects(b.geom, p_position)
        order by b.admin_level desc
        limit 1;
    end if;
    area := coalesce(area, town);
end
$$;

comment on function core.settlement_at(geometry, text) is
'Returns the name of the district, town or village at a position (EPSG:4326). town is set if the position is in a town or village other than the city of that name.';
grant execute on function core.settlement_at(geometry, text) to saferoute_api, saferoute_tasks;
