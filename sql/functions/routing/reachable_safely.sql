create or replace function core.reachable_safely(p_position geometry, p_minutes float8, p_at timestamptz) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_city core.cities;
    v_start record;
    v_clock timestamp;
    v_period tstzrange;
    v_is_dark boolean;
begin
    perform core.check_time(p_at);
    if p_minutes is null or p_minutes not between 1 and 60 then
        perform core.fail('SR018', format('minutes must be a number from 1 to 60, not %s.', p_minutes));
    end if;
    v_city := core.city_at(p_position);
    v_start := core.snap_position(v_city, p_position);
    v_clock := p_at at time zone v_city.time_zone;
    v_period := core.city_data_period(v_city.city_id);
    v_is_dark := core.is_dark(p_position, p_at, p_minutes * 60 * core.walking_speed());
    return (
        with pieces as materialized (
            select * from core.reachable_pieces(v_city, v_start.edge_id, v_start.fraction, p_minutes, p_at, v_is_dark)
        ),

        streets as (
            select
                p.street, sum(p.length_m) as length_m, sum(p.length_m * p.risk) as exposure_m,
                sum(p.length_m) filter (where p.is_known) as known_m, sum(p.length_m) filter (where p.is_lit) as lit_m,
                sum(p.length_m) filter (where not p.is_lit) as unlit_m,
                sum(p.length_m) filter (where p.is_lit is null) as light_unknown_m, min(p.starts_m) as starts_m,
                sum(p.length_m * p.isolation) as isolated_m, st_collect(p.geom) as geom
            from pieces as p
            group by p.street
        ),

        area as (
            select st_transform(core.area_around(st_transform(st_collect(p.geom), v_city.utm_srid)), 4326) as geom
            from pieces as p
        )

        select json_build_object(
            'type', 'FeatureCollection',
            'city', v_city.name,
            'local_time', to_char(v_clock, 'YYYY-MM-DD"T"HH24:MI'),
            'is_dark', v_is_dark,
            'minutes', p_minutes,
            'start_distance_m', round(v_start.distance_m::numeric, 1),
            'data_from', lower(v_period),
            'data_until', upper(v_period),
            'features', json_build_array(json_build_object(
                'type', 'Feature',
                'geometry', (select st_asgeojson(st_forcepolygonccw(a.geom), 6)::json from area as a),
                'properties', json_build_object(
                    'kind', 'area',
                    'streets_m', round(coalesce(sum(s.length_m), 0)::numeric),
                    'covered_share', round((coalesce(sum(s.known_m), 0) / nullif(sum(s.length_m), 0))::numeric, 4))
            ))::jsonb || coalesce(jsonb_agg(jsonb_build_object(
                'type', 'Feature',
                'geometry', st_asgeojson(s.geom, 6)::jsonb,
                'properties', jsonb_build_object(
                    'kind', 'street',
                    'street', s.street,
                    'metres', round(s.length_m::numeric, 1),
                    'minutes', round((s.starts_m / core.walking_speed() / 60)::numeric, 1),
                    'risk', case when s.known_m > 0 then round((s.exposure_m / nullif(s.length_m, 0))::numeric, 4) end,
                    'isolated_m', round(s.isolated_m::numeric, 1),
                    'lit_m', round(coalesce(s.lit_m, 0)::numeric, 1),
                    'unlit_m', round(coalesce(s.unlit_m, 0)::numeric, 1),
                    'light_unknown_m', round(coalesce(s.light_unknown_m, 0)::numeric, 1))
            ) order by s.starts_m, s.street), '[]'))
        from streets as s
    );
end
$$;

comment on function core.reachable_safely(geometry, float8, timestamptz) is
'Builds the response of api.reachable_safely for a position (EPSG:4326).';
grant execute on function core.reachable_safely(geometry, float8, timestamptz) to saferoute_api;
