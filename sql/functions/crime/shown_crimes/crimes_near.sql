create or replace function core.crimes_near(
    p_position geometry, p_radius_m float8, p_since timestamptz, p_until timestamptz
) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set jit = 'off'
as $$
declare
    v_most constant integer := 1000;
    v_city core.cities := core.city_at(p_position);
    v_period tstzrange := core.city_data_period(v_city.city_id);
    v_until timestamptz := least(p_until, upper(v_period));
    v_since timestamptz := greatest(coalesce(p_since, core.covered_year(v_city, v_until)), lower(v_period));
    v_people_until timestamptz := greatest(v_until, coalesce(p_until, now()));
    v_stored_until timestamptz;
    v_near geometry;
    v_box geometry;
    v_cells text[];
    v_reported timestamptz[];
    v_features text[];
    v_centre constant geography := p_position::geography;
    v_classes constant jsonb := (select jsonb_object_agg(c.category, c.offence_class) from core.crime_categories as c);
begin
    if not coalesce(p_radius_m > 0 and p_radius_m <= 5000, false) then
        perform core.fail('SR018', format('radius_m must be more than 0 and at most 5,000, not %s.', p_radius_m));
    elsif p_since > p_until then
        perform core.fail('SR018', 'The time "since" must not be after the time "until".');
    end if;
    v_near := core.expand_metres(p_position, p_radius_m);
    select b.box, b.until into v_box, v_stored_until
    from core.stored_crime_bounds(v_near, v_until, v_city.time_zone) as b;
    v_cells := core.geohash_cover(v_box);
    -- Look up the exact times of users' incident reports that are newer than the police data. The main query can then
    -- skip all later monthly partitions that hold no such report.
    v_reported := array(
        select k.occurred_at from core.crime_key as k
        where k.source = 'people' and k.published_at >= greatest(v_since, v_until) and k.cell = any(v_cells)
            and k.published_at < (select b.until from core.stored_crime_bounds(v_box, v_people_until, v_city.time_zone) as b)
    );
    -- Use null if there are no reports. With an empty array, the planner would open the partition of every month.
    v_reported := nullif(v_reported, '{}');
    v_features := array(
        -- Build the JSON by concatenation, because json_build_object looks up the type of every key and value in every row.
        select concat(
            '{"type":"Feature","geometry":', st_asgeojson(n.geom, 7),
            ',"properties":{"distance_m":', round(n.distance_m::numeric, 1),
            ',"category":', to_json(n.category),
            ',"offence_class":', v_classes -> n.category,
            ',"occurred_at":', to_json(n.occurred_at),
            ',"time_precision":', to_json(n.time_precision),
            ',"reported_by":', case when n.source = 'people' then '"people"' else '"police"' end, '}}'
        )
        from (
            select
                d.source, d.category, s.geom, s.occurred_at, s.time_precision,
                st_distance(s.geom::geography, v_centre) as distance_m
            from core.stored_crimes(v_box, v_cells, v_since, v_stored_until, v_reported) as d
            cross join lateral core.shown_crime(d.source, d.category, d.geom, d.occurred_at, d.time_precision, v_city.time_zone) as s
            -- The bounds on the stored time and position are deliberately too wide: only the coarsened values from
            -- core.shown_crime decide which crimes are returned.
            where not s.is_hidden
                -- Most of the crimes in the wider box are outside the radius, and this test is cheaper than the distance.
                and s.geom && v_near
                and s.occurred_at >= v_since
                and s.occurred_at < case when d.source = 'people' then v_people_until else v_until end
            offset 0 -- This optimiser fence stops each distance from being computed twice.
        ) as n
        where n.distance_m <= p_radius_m and v_classes ? n.category
        order by n.distance_m, n.occurred_at desc, n.source, n.category, n.time_precision, n.geom
        limit v_most + 1
    );
    return json_build_object(
        'type', 'FeatureCollection',
        'city', v_city.name,
        'radius_m', p_radius_m,
        'since', v_since,
        'until', v_until,
        'data_from', lower(v_period),
        'data_until', upper(v_period),
        'is_covered', v_since < v_until and core.is_covered(v_city.city_id, p_position, tstzrange(v_since, greatest(v_since, v_until))),
        'is_complete', cardinality(v_features) <= v_most,
        'features', ('[' || array_to_string(v_features[:v_most], ',') || ']')::json
    );
end
$$;

comment on function core.crimes_near(geometry, float8, timestamptz, timestamptz) is
'Returns at most 1,000 reported crimes within p_radius_m of a position (EPSG:4326) in [p_since, p_until) as GeoJSON, nearest first. The default period is the last 12 months that the city''s data covers, whatever today''s date is, skipping months that no source published. Users'' incident reports are included even if they are newer than the police data. Positions and times are coarsened by core.shown_crime.';
grant execute on function core.crimes_near(geometry, float8, timestamptz, timestamptz) to saferoute_api;
