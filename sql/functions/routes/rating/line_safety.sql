create or replace function core.line_safety(
    p_city core.cities, p_line geometry, p_at timestamptz, p_speed_mps float8 default null
) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
declare
    -- After dark, isolation lowers the score by the larger of two fractions. The first is the isolated metres divided
    -- by v_spoiling_m, capped at v_most_lost. The second is the isolated share of the route. A long isolated stretch
    -- therefore lowers the score however long and safe the rest of the route is.
    v_spoiling_m constant float8 := 500;
    v_most_lost constant float8 := 0.75;
    v_least_fast_m constant float8 := 50;
    v_period constant tstzrange := core.city_data_period(p_city.city_id);
    v_line record;
    v_isolated record;
    v_is_dark boolean;
    v_traffic text;
    v_when core.time_window;
    v_closures jsonb;
    v_kept float8 := 1;
begin
    with segments as materialized (
        select r.*, coalesce((select sum(l.isolated_m) from unnest(r.isolated_legs) as l), 0) as isolated_m,
            (
                select l.reason from unnest(r.isolated_legs) as l group by l.reason order by sum(l.isolated_m) desc, l.reason limit 1
            ) as isolation_reason
        from core.risk_along(p_city, p_line, p_at, p_speed_mps) as r
    )

    select
        max(s.to_m) as length_m,
        sum(s.risk * (s.to_m - s.from_m)) as exposure_m,
        sum(s.known_share * (s.to_m - s.from_m)) as known_m,
        sum(s.isolated_m) as isolated_m,
        sum(s.fast_m) as fast_m,
        array(select l from segments as a cross join lateral unnest(a.isolated_legs) as l) as isolated_legs,
        json_agg(json_build_object(
            'from_m', round(s.from_m::numeric, 1),
            'to_m', round(s.to_m::numeric, 1),
            'risk', round(s.risk::numeric, 4),
            'covered_share', round(s.known_share::numeric, 2),
            'isolated_m', round(s.isolated_m::numeric, 1),
            'isolation_reason', s.isolation_reason,
            'geometry', st_asgeojson(s.geom, 6)::json) order by s.segment) as segments
    into v_line
    from segments as s;
    v_is_dark := core.is_dark(st_startpoint(p_line), p_at, core.walk_duration(v_line.length_m, p_speed_mps));
    v_isolated := core.isolated_stretches(v_line.isolated_legs, v_line.isolated_m, v_is_dark);
    if v_is_dark then
        v_kept := 1 - greatest(least(1, v_line.isolated_m / v_line.length_m), least(v_most_lost, v_line.isolated_m / v_spoiling_m));
    end if;
    -- Fast roads lower the score in the same way, at every hour. A shorter piece is usually the way across the road.
    if v_line.fast_m >= v_least_fast_m then
        v_kept := least(v_kept, 1 - least(v_most_lost, greatest(v_line.fast_m / v_line.length_m, v_line.fast_m / v_spoiling_m)));
        v_traffic := format('This route follows a fast road without a mapped sidewalk for %s m.', 10 * round(v_line.fast_m / 10));
    end if;
    v_when := core.walk_minutes(p_city.city_id, p_at, core.walk_duration(v_line.length_m, p_speed_mps));
    v_closures := core.named_closures(v_when, core.closed_edges_along(p_city, p_line, v_when), null, null);
    return json_build_object(
        'score', case when v_line.known_m > 0 then round((100 * v_kept * (1 - v_line.exposure_m / v_line.length_m))::numeric) end,
        -- A city without any crime data has no mean risk to assume.
        'risk', case when v_line.known_m > 0 or v_line.exposure_m > 0 then round((v_line.exposure_m / v_line.length_m)::numeric, 4) end,
        'exposure', round(v_line.exposure_m::numeric, 1),
        'covered_share', round((v_line.known_m / v_line.length_m)::numeric, 4),
        'length_m', round(v_line.length_m::numeric, 1),
        'isolated_m', round(v_line.isolated_m::numeric, 1),
        'isolated_stretches', v_isolated.stretches,
        'fast_road_m', round(v_line.fast_m::numeric, 1),
        'closures', v_closures,
        'notice', nullif(concat_ws(' ', core.closures_notice(v_closures), case
            when v_line.known_m > 0 then core.violence_notice(p_city.city_id, p_line)
            else 'No source of crime data covers this route: its risk is unknown.'
        end, v_traffic, 'This route ' || v_isolated.summary || '.'), ''),
        'city', p_city.name,
        'local_time', to_char(p_at at time zone p_city.time_zone, 'YYYY-MM-DD"T"HH24:MI'),
        'is_dark', v_is_dark,
        'data_from', lower(v_period),
        'data_until', upper(v_period),
        'method', 'score = 100 * (1 - risk), lowered after dark by the isolated metres; risk of the nearest street every 25 m, weighed by length'
            || case when v_traffic is null then '' else '; also lowered by the metres of fast road' end,
        'segments', v_line.segments);
end
$$;

comment on function core.line_safety(core.cities, geometry, timestamptz, float8) is
'Builds the response of api.route_safety for a line (EPSG:4326) in a city.';
grant execute on function core.line_safety(
    core.cities, geometry, timestamptz, float8
) to saferoute_api, saferoute_tasks;
