create or replace function core.reporting_area(p_source text, p_utm_srid integer) returns geometry
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set work_mem = '64MB'
as $$
begin
    return (
        with places as (
            select p.area, p.geom from core.reporting_places(p_source, p_utm_srid) as p where not p.is_stray
        ),
        centres as (
            select
                p.area,
                count(*) as places,
                st_setsrid(st_makepoint(
                    percentile_cont(0.5) within group (order by st_x(p.geom)),
                    percentile_cont(0.5) within group (order by st_y(p.geom))
                ), p_utm_srid) as geom
            from places as p
            group by p.area
        ),
        reaches as (
            select
                c.area, c.places, c.geom,
                greatest(250, 4 * percentile_disc(0.75) within group (order by st_distance(p.geom, c.geom))) as metres
            from centres as c
            inner join places as p on p.area = c.area
            group by c.area, c.places, c.geom
        ),
        hulls as (
            select
                r.area,
                case when r.places < 4 then st_collect(p.geom) else st_concavehull(st_collect(p.geom), 0.5) end as geom
            from reaches as r
            -- Leave out outliers, so that one stray row does not stretch the area. An area with fewer than four
            -- distinct points keeps them all, and gets a buffer around each point instead of a hull.
            inner join places as p on p.area = r.area and (r.places < 4 or st_dwithin(p.geom, r.geom, r.metres))
            group by r.area, r.places
        )
        -- Grow the hulls by 250 m to close the gaps between neighbouring areas. Then shrink them by 200 m, to avoid a
        -- rim that would look free of crime although nobody reports there. The remaining 50 m, half a block, include
        -- the street of the outermost crime.
        select st_multi(st_transform(st_simplifypreservetopology(st_buffer(st_union(st_buffer(h.geom, 250)), -200), 5), 4326))
        from hulls as h
    );
end
$$;

comment on function core.reporting_area(text, integer) is
'Returns the area for which a source reports crimes (EPSG:4326 multipolygon). It takes the concave hull of the crimes in each area of core.reporting_places, without the stray ones, widens the hulls by 50 m and joins them across gaps of up to 500 m. A crime is left out as an outlier if its distance from the area''s centre is more than four times the 75th percentile of those distances.';
