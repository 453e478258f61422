create or replace function core.incident_squares(p_city core.cities, p_box geometry, p_zoom integer)
returns table (square_x integer, square_y integer, incidents bigint, street_violence bigint)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set jit = off
as $$
declare
    v_until constant timestamptz := upper(core.city_data_period(p_city.city_id));
    v_since constant timestamptz := core.covered_year(p_city, v_until);
    v_area constant geometry := st_intersection(p_box, core.expand_metres(p_city.walkable_bounds, 250));
    v_side constant float8 := 360 / 2 ^ p_zoom;
    v_box geometry;
    v_stored_until timestamptz;
    v_cells text[];
begin
    -- Showing a crime takes 7 microseconds, which is seconds for a wide tile of a metropolis.
    if p_zoom < 16 and exists (select from core.recent_crimes as r where r.city_id = p_city.city_id offset 50000) then
        return query select * from core.rough_incident_squares(p_city, p_box, p_zoom);
        return;
    end if;
    select b.box, b.until into v_box, v_stored_until from core.stored_crime_bounds(p_box, v_until, p_city.time_zone) as b;
    v_cells := core.geohash_cover((core.stored_crime_bounds(v_area, v_until, p_city.time_zone)).box);
    return query
    select s.x, s.y, count(*), count(*) filter (where c.is_street_violence)
    from core.crime_data as d
    inner join core.crime_categories as c on c.category = d.category
    cross join lateral core.shown_crime(
        d.source, d.category, d.published_category, d.geom, d.occurred_at, d.time_precision, p_city.time_zone
    ) as w
    cross join lateral (
        select
            floor((st_x(w.geom) + 180) / v_side)::integer as x,
            floor((180 - degrees(asinh(tan(radians(st_y(w.geom)))))) / v_side)::integer as y
    ) as s
    where d.occurred_at >= v_since and d.occurred_at < v_stored_until
        and (v_cells is null or d.cell = any(v_cells))
        and d.geom && v_box
        and not w.is_hidden and w.geom && p_box and w.occurred_at >= v_since and w.occurred_at < v_until
        -- Exclude incidents reported by users, because a square with a single report could identify its author.
        and d.source <> 'people'
    group by s.x, s.y;
end
$$;

comment on function core.incident_squares(core.cities, geometry, integer) is
'Counts the police-reported crimes in a rectangle (EPSG:4326) in the last 12 months of the city''s data. They are grouped into squares, which are the web map tiles of zoom p_zoom. Each crime counts at the position that core.shown_crime gives it.';
grant execute on function core.incident_squares(core.cities, geometry, integer) to saferoute_api;
