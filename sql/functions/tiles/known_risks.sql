create or replace function core.known_risks(p_box geometry, p_week_hour integer)
returns table (edge_id bigint, risk float8)
language plpgsql stable parallel safe security invoker rows 5000
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_indexscan = 'off'
set jit = 'off'
as $$
declare
    v_city record;
    v_factors record;
    -- Variables of their own: as fields of a record they would be unpacked for every street.
    v_all_factors float8[];
    v_street_factors float8[];
begin
    for v_city in select c.city_id, c.utm_srid from core.cities as c where c.walkable_bounds && p_box loop
        v_factors := core.week_factors(v_city.city_id, p_week_hour);
        v_all_factors := v_factors.all_factors;
        v_street_factors := v_factors.street_factors;
        -- By a bitmap, which reads each page once: refreshes of the risk move links away from their neighbours.
        return query
        select l.edge_id, core.link_risk(
            l.all_density, l.street_density, l.neighbourhood, v_all_factors, v_street_factors, 0)
        from core.road_links as l
        where l.city_id = v_city.city_id and l.bounds && box(st_transform(p_box, v_city.utm_srid))
            and l.all_density is not null;
    end loop;
end
$$;

comment on function core.known_risks(geometry, integer) is
'The risk (0 to 1) of the streets in a rectangle (EPSG:4326) at a core.week_hour, or the mean of the week if it is null. Streets where no source reports are left out.';
revoke all on function core.known_risks(geometry, integer) from public;
grant execute on function core.known_risks(geometry, integer) to saferoute_api;
