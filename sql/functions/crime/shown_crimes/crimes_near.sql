create or replace function core.crimes_near(
    p_position geometry, p_radius_m float8, p_since timestamptz, p_until timestamptz
) returns json
language plpgsql stable parallel unsafe security invoker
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
    v_features text[];
    v_centre constant geography := p_position::geography;
    v_classes constant jsonb := (select jsonb_object_agg(c.category, c.offence_class) from core.crime_categories as c);
begin
    if not coalesce(p_radius_m > 0 and p_radius_m <= 5000, false) then
        perform core.fail('SR018', format('radius_m must be more than 0 and at most 5,000, not %s.', p_radius_m));
    elsif p_since > p_until then
        perform core.fail('SR018', 'The time "since" must not be after the time "until".');
    end if;
    v_features := array(
        -- Build the JSON by concatenation, because json_build_object looks up the type of every key and value in every row.
        select concat(
            '{"type":"Feature","geometry":', st_asgeojson(n.geom, 7),
            ',"properties":{"distance_m":', round(n.distance_m::numeric, 1),
            ',"category":', to_json(n.category),
            ',"offence_class":', v_classes -> n.category,
            ',"occurred_at":', to_json(n.occurred_at),
            ',"time_precision":', to_json(n.time_precision),
            ',"reported_by":"', n.reported_by, '"}}'
        )
        from (
            select s.*, st_distance(s.geom::geography, v_centre) as distance_m
            from core.shown_crimes(v_city, core.expand_metres(p_position, p_radius_m), v_since, v_until, v_people_until) as s
            offset 0 -- This optimiser fence stops each distance from being computed twice.
        ) as n
        where n.distance_m <= p_radius_m and v_classes ? n.category
        order by n.distance_m, n.occurred_at desc, n.reported_by, n.category, n.time_precision, n.geom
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
