create or replace function core.crimes_near(
    p_position geometry, p_radius_m float8, p_since timestamptz, p_until timestamptz
) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
set jit = 'off'
set max_parallel_workers_per_gather = '0'
as $$
declare
    v_most constant integer := 1000;
    v_city core.cities := core.city_at(p_position);
    v_period tstzrange := core.city_data_period(v_city.city_id);
    v_until timestamptz := least(p_until, upper(v_period));
    v_since timestamptz := greatest(coalesce(p_since, core.covered_year(v_city, v_until)), lower(v_period));
    v_people_until timestamptz := greatest(v_until, coalesce(p_until, now()));
    v_stored_until timestamptz;
    v_box geometry;
    v_cells text[];
    v_reported timestamptz[];
    v_features json[];
begin
    if not coalesce(p_radius_m > 0 and p_radius_m <= 5000, false) then
        perform core.fail('SR018', format('radius_m is more than 0 and at most 5,000, not %s', p_radius_m));
    elsif p_since > p_until then
        perform core.fail('SR018', 'since is after until');
    end if;
    select b.box, b.until into v_box, v_stored_until
    from core.stored_crime_bounds(core.expand_metres(p_position, p_radius_m), v_until, v_city.time_zone) as b;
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
        select json_build_object(
            'type', 'Feature',
            'geometry', st_asgeojson(n.geom, 7)::json,
            'properties', json_build_object(
                'distance_m', round(n.distance_m::numeric, 1),
                'category', n.category,
                'offence_class', c.offence_class,
                'occurred_at', n.occurred_at,
                'time_precision', n.time_precision,
                'reported_by', case when n.source = 'people' then 'people' else 'police' end
            )
        )
        from (
            select
                d.source, d.category, s.geom, s.occurred_at, s.time_precision,
                st_distance(s.geom::geography, p_position::geography) as distance_m
            from core.crime_data as d
            cross join lateral core.shown_crime(d.source, d.category, d.geom, d.occurred_at, d.time_precision, v_city.time_zone) as s
            -- Filter on the stored time and position first, so that partition pruning and the index apply. These bounds
            -- are deliberately too wide: only the coarsened values from core.shown_crime decide which crimes are
            -- returned.
            where (d.occurred_at >= v_since and d.occurred_at < v_stored_until or d.occurred_at = any(v_reported) and d.source = 'people')
                and d.cell = any(v_cells)
                and d.geom && v_box
                and not s.is_hidden
                and s.occurred_at >= v_since
                and s.occurred_at < case when d.source = 'people' then v_people_until else v_until end
            offset 0 -- This optimiser fence stops each distance from being computed twice.
        ) as n
        inner join core.crime_categories as c on c.category = n.category
        where n.distance_m <= p_radius_m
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
        'features', coalesce(array_to_json(v_features[:v_most]), '[]')
    );
end
$$;

comment on function core.crimes_near(geometry, float8, timestamptz, timestamptz) is
'Returns at most 1,000 reported crimes within p_radius_m of a position (EPSG:4326) in [p_since, p_until) as GeoJSON, nearest first. The default period is the last 12 months that the city''s data covers, whatever today''s date is, skipping months that no source published. Users'' incident reports are included even if they are newer than the police data. Positions and times are coarsened by core.shown_crime.';
revoke all on function core.crimes_near(geometry, float8, timestamptz, timestamptz) from public;
grant execute on function core.crimes_near(geometry, float8, timestamptz, timestamptz) to saferoute_api;
