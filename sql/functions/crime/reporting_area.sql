create or replace function core.reporting_area(p_source text, p_utm_srid integer) returns geometry
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set work_mem = '64MB'
as $$
declare
    v_has_areas boolean := exists (
        select from core.crime_candidates as c where c.source = p_source and c.action <> 'rejected' and c.area is not null
    );
    -- In a file of more than 50,000 rows, merge the points within each grid square of about 50 m, because computing the
    -- hull of 400,000 points takes 9 s.
    v_square float8 := case when exists (select from core.crime_candidates offset 50000) then 0.0005 else 1e-9 end;
begin
    return (
        with places as (
            select coalesce(c.area, '') as area, st_transform(st_point(avg(st_x(c.geom)), avg(st_y(c.geom)), 4326), p_utm_srid) as geom
            from core.crime_candidates as c
            where c.source = p_source and c.action in ('loaded', 'replaced', 'unchanged')
                and (c.area is not null or not v_has_areas)
            group by 1, floor(st_x(c.geom) / v_square), floor(st_y(c.geom) / v_square)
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
'Returns the area for which a source reports crimes (EPSG:4326 multipolygon). It takes the concave hull of the crimes in each district that the file names, widens the hulls by 50 m and joins them across gaps of up to 500 m. A crime is left out as an outlier if its distance from the district''s centre is more than four times the 75th percentile of those distances.';
revoke all on function core.reporting_area(text, integer) from public;
