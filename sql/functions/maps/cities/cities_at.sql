create or replace function core.cities_at(p_place geometry) returns setof core.cities
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_from constant geometry := coalesce(st_startpoint(p_place), p_place);
    v_to constant geometry := coalesce(st_endpoint(p_place), p_place);
    -- A margin of about 300 m, in degrees, so that a position beside the outermost street still counts as in the city.
    v_north constant float8 := 0.0028;
    v_east constant float8 := v_north / greatest(0.01, cos(radians(st_y(v_from))));
    v_cities constant core.cities[] := array(
        select c from core.cities as c
        where c.walkable_bounds && st_expand(p_place, v_east, v_north) and st_expand(c.walkable_bounds, v_east, v_north) ~ p_place
    );
    v_around geometry;
begin
    if cardinality(v_cities) < 2 then
        if cardinality(v_cities) = 1 then
            return next v_cities[1];
        end if;
        return;
    end if;
    v_around := core.expand_metres(p_place, 200 + 0.3 * st_distance(v_from::geography, v_to::geography));
    return query
    with candidates as (
        select
            c,
            exists (
                select from core.street_coverage as k where k.city_id = c.city_id
            ) as is_reported,
            c.walkable_bounds ~ v_around as is_well_inside,
            st_area(c.walkable_bounds) as area,
            coalesce((core.nearest_street(c, v_from)).distance_m, 300)
            + coalesce((core.nearest_street(c, v_to)).distance_m, 300) as distance_m
        from unnest(v_cities) as c
    )
    select (k.c).*
    from (select *, min(distance_m) over () as least_m from candidates) as k
    -- Treat distances within 2 m as equal, because two imports of the same street can differ by that much.
    order by k.distance_m > k.least_m + 2, k.is_reported desc, k.is_well_inside desc,
        case when k.is_well_inside then k.area else -k.area end, (k.c).city_id;
end
$$;

comment on function core.cities_at(geometry) is
'Returns the imported cities that contain a point or line (EPSG:4326), best match first. A city''s extent is the bounding box of its streets, widened by 300 m. Cities are ranked by how near their streets are to the point or to the ends of the line, and then by whether they have crime data. Ties go to the smallest city that also contains a margin around the point or line, or to the largest city if none contains that margin.';
grant execute on function core.cities_at(geometry) to saferoute_api, saferoute_live, saferoute_tasks;
