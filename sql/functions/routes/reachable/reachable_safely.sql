create or replace function core.reachable_safely(
    p_position geometry, p_minutes float8, p_at timestamptz, p_needs core.walker_needs default null,
    p_most_pieces integer default 30000
) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = 'off'
as $$
declare
    v_speed_mps constant float8 := coalesce(p_needs.speed_mps, core.walking_speed());
    v_circles circle[];
    v_notice text;
    v_at point;
    v_city core.cities;
    v_start record;
    v_clock timestamp;
    v_period tstzrange;
    v_is_dark boolean;
    v_lamps_off text[];
begin
    perform core.check_time(p_at);
    if p_minutes is null or p_minutes not between 1 and 60 then
        perform core.fail('SR018', format('minutes must be a number from 1 to 60, not %s.', p_minutes));
    end if;
    v_city := core.city_at(p_position);
    v_start := core.connected_start(v_city, p_position);
    if p_needs.is_step_free then
        select s.edge_id, s.fraction, core.link_point(s.edge_id, s.fraction) <-> st_transform(p_position, v_city.utm_srid)::point
        into v_start.edge_id, v_start.fraction, v_start.distance_m
        from core.step_free_stop(v_start.edge_id, v_start.fraction, '{}', null) as s;
    end if;
    v_at := core.link_point(v_start.edge_id, v_start.fraction);
    v_circles := core.circles_on_map(array[v_city], p_needs.keep_away);
    v_notice := core.needs_notice(p_needs, array[v_start.edge_id], v_circles);
    if v_at <@ any(v_circles) then
        v_notice := concat_ws(' ', v_notice, 'The start is inside an area to keep away from. No street leads nearer to that place.');
        v_circles := array(
            select circle(center(c), least(radius(c), (center(c) <-> v_at) - 1)) from unnest(v_circles) as c
            where center(c) <-> v_at > 1);
    end if;
    v_clock := p_at at time zone v_city.time_zone;
    v_period := core.city_data_period(v_city.city_id);
    v_lamps_off := core.lamps_off(array[v_city.city_id], p_at, p_minutes * interval '1 minute');
    v_is_dark := core.is_dark(p_position, p_at, p_minutes * interval '1 minute');
    return (
        with reached as materialized (
            select * from core.reachable_pieces(
                v_city, v_start.edge_id, v_start.fraction, p_minutes, p_at, v_is_dark, p_needs, v_circles)
        ),

        listed as materialized (
            select coalesce((select r.starts_m from reached as r order by 1 offset p_most_pieces limit 1), 'infinity') as below_m
        ),

        -- The area needs only the ends of a link that is short or nearly straight, so such a line is read only if it is listed.
        sorted as not materialized (
            select r.*, r.starts_m < l.below_m as is_listed,
                r.starts_m < l.below_m or r.ends - r.begins < 1 or r.length_m ^ 2 - length(r.chord) ^ 2 > 400 as needs_line
            from reached as r cross join listed as l
        ),

        pieces as materialized (
            select
                core.street_name(coalesce(e.name, e.sidewalk_of), e.highway) as street, s.length_m, s.risk, s.is_known, s.starts_m,
                s.is_listed, n.is_lit, n.isolation,
                case when s.begins = 0 and s.ends = 1 then e.geom else core.cut_street(e.geom, v_city.utm_srid, s.begins, s.ends) end as geom
            from sorted as s inner join core.road_edges as e on e.edge_id = s.edge_id
            cross join lateral core.lighting(e, v_lamps_off) as n
            where s.needs_line
        ),

        streets as (
            select
                p.street, sum(p.length_m) as length_m, sum(p.length_m * p.risk) as exposure_m,
                sum(p.length_m) filter (where p.is_known) as known_m, sum(p.length_m) filter (where p.is_lit) as lit_m,
                sum(p.length_m) filter (where not p.is_lit) as unlit_m,
                sum(p.length_m) filter (where p.is_lit is null) as light_unknown_m, min(p.starts_m) as starts_m,
                sum(p.length_m * p.isolation) as isolated_m, st_collect(array_agg(p.geom)) as geom
            from pieces as p
            where p.is_listed
            group by p.street
        ),

        area as (
            select st_transform(core.area_around(
                st_transform(st_collect(array(select p.geom from pieces as p)), v_city.utm_srid),
                array(select s.chord from sorted as s where not s.needs_line)), 4326) as geom
        )

        select json_build_object(
            'type', 'FeatureCollection',
            'city', v_city.name,
            'local_time', to_char(v_clock, 'YYYY-MM-DD"T"HH24:MI'),
            'is_dark', v_is_dark,
            'notice', nullif(concat_ws(' ', core.risk_notice(v_city.city_id), v_notice), ''),
            'minutes', p_minutes,
            'listed_minutes', (select least(p_minutes, floor(l.below_m / v_speed_mps / 6) / 10) from listed as l),
            'start_distance_m', round(v_start.distance_m::numeric, 1),
            'data_from', lower(v_period),
            'data_until', upper(v_period),
            'features', array_prepend(json_build_object(
                'type', 'Feature',
                'geometry', (select st_asgeojson(st_forcepolygonccw(a.geom), 6)::json from area as a),
                'properties', (
                    select json_build_object(
                        'kind', 'area',
                        'streets_m', round(coalesce(sum(r.length_m), 0)::numeric),
                        'step_free_unknown_m', case when p_needs.is_step_free then (
                            select round(coalesce(sum(u.length_m), 0))
                            from reached as u inner join core.road_edges as e on e.edge_id = u.edge_id
                            where e.is_step_free_known is not true) end,
                        'covered_share', round((sum(r.length_m * r.is_known::integer) / nullif(sum(r.length_m), 0))::numeric, 4))
                    from reached as r)
            ), array_agg(json_build_object(
                'type', 'Feature',
                'geometry', st_asgeojson(s.geom, 6)::json,
                'properties', json_build_object(
                    'kind', 'street',
                    'street', s.street,
                    'metres', round(s.length_m::numeric, 1),
                    'minutes', round((s.starts_m / v_speed_mps / 60)::numeric, 1),
                    'risk', case when s.known_m > 0 then round((s.exposure_m / nullif(s.length_m, 0))::numeric, 4) end,
                    'isolated_m', round(s.isolated_m::numeric, 1),
                    'lit_m', round(coalesce(s.lit_m, 0)::numeric, 1),
                    'unlit_m', round(coalesce(s.unlit_m, 0)::numeric, 1),
                    'light_unknown_m', round(coalesce(s.light_unknown_m, 0)::numeric, 1))
            ) order by s.starts_m, s.street)))
        from streets as s
    );
end
$$;

comment on function core.reachable_safely(geometry, float8, timestamptz, core.walker_needs, integer) is
'Builds the response of api.reachable_safely for a position (EPSG:4326). The area is always complete, but only the nearest p_most_pieces pieces are listed as streets.';
grant execute on function core.reachable_safely(
    geometry, float8, timestamptz, core.walker_needs, integer
) to saferoute_api;
