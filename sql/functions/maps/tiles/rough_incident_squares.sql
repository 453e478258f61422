create or replace function core.rough_incident_squares(p_city core.cities, p_box geometry, p_zoom integer)
returns table (square_x integer, square_y integer, incidents bigint, street_violence bigint)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set enable_sort = 'off'
set jit = 'off'
as $$
declare
    v_side constant float8 := 360 / 2 ^ p_zoom;
    v_bounds constant box2d := st_expand(st_transform(st_segmentize(p_box, 0.1), p_city.utm_srid), 200);
    v_west constant float8 := st_xmin(v_bounds);
    v_east constant float8 := st_xmax(v_bounds);
    v_first_band constant integer := floor(st_ymin(v_bounds) / core.band_metres());
    v_last_band constant integer := floor(st_ymax(v_bounds) / core.band_metres());
    v_violent constant text[] := array(select c.category from core.crime_categories as c where c.is_street_violence);
begin
    return query
    select
        floor((b.at[0] + 180) / v_side)::integer, floor((180 - degrees(asinh(tan(radians(b.at[1]))))) / v_side)::integer,
        sum(b.crimes)::bigint, coalesce(sum(b.violent), 0)::bigint
    from (
        select
            st_transform(st_setsrid(st_makepoint(avg(r.x_m), avg(r.y_m)), p_city.utm_srid), 4326)::point as at,
            sum(r.crimes) as crimes, sum(r.crimes) filter (where r.category = any(v_violent)) as violent
        from core.recent_crimes as r
        where r.city_id = p_city.city_id and r.band between v_first_band and v_last_band and r.x_m between v_west and v_east
            and not r.is_by_people
        group by floor(r.x_m / 100)::integer, floor(r.y_m / 100)::integer
    ) as b
    group by 1, 2;
end
$$;

comment on function core.rough_incident_squares(core.cities, geometry, integer) is
'Counts like core.incident_squares, but from core.recent_crimes. The crimes of each block of 100 m count at their mean position. Squares outside the rectangle may be returned, with incomplete counts.';
grant execute on function core.rough_incident_squares(core.cities, geometry, integer) to saferoute_api;
