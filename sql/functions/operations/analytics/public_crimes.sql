create or replace function core.public_crimes(p_city core.cities, p_area geometry, p_since timestamptz, p_until timestamptz)
returns table (occurred_at timestamptz, time_precision text, category text, geom geometry)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set jit = 'off'
set constraint_exclusion = 'off'
set max_parallel_workers_per_gather = '0'
set work_mem = '64MB'
as $$
declare
    v_reach constant geometry := core.public_reach(p_city);
    v_is_alone constant boolean := not exists (select from core.cities as c where c.city_id <> p_city.city_id and core.public_reach(c) && v_reach);
    v_box geometry;
    v_until timestamptz;
    v_cells text[];
begin
    if not coalesce(p_area && v_reach, true) then
        return;
    end if;
    select b.box, b.until into v_box, v_until
    from core.stored_crime_bounds(coalesce(st_intersection(st_envelope(p_area), v_reach), v_reach), p_until, p_city.time_zone) as b;
    v_cells := core.geohash_cover(v_box, 5, 4096);
    return query
    select s.occurred_at, s.time_precision, d.category, s.geom
    from core.crime_data as d
    cross join lateral core.shown_crime(d.source, d.category, d.geom, d.occurred_at, d.time_precision, p_city.time_zone) as s
    -- The bounds on the stored values are too wide on purpose. Only the shown values decide which crimes are returned.
    where d.occurred_at >= p_since and d.occurred_at < v_until and (v_cells is null or d.cell = any(v_cells))
        -- The subquery hides the box from the planner, which would otherwise load each partition's spatial histogram.
        and (p_area is null or d.geom && (select v_box))
        and d.source <> 'people' and not s.is_hidden
        and s.occurred_at >= p_since and s.occurred_at < p_until and s.geom && v_reach
        and (p_area is null or st_intersects(p_area, s.geom))
        and (v_is_alone or p_city.city_id = (select c.city_id from core.city_of_place(s.geom) as c));
end
$$;

comment on function core.public_crimes(core.cities, geometry, timestamptz, timestamptz) is
'Returns a city''s police-reported crimes in [p_since, p_until) as core.shown_crime shows them, within p_area (EPSG:4326) unless that is null. core.city_of_place decides to which city a crime belongs. The order of the rows follows their stored times, so sort them before an analyst sees them.';
