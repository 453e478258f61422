create or replace function tasks.outside_routes(p_ours json, p_walks json, p_source text, p_attribution text) returns json
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    -- Two routes that stay within this distance of each other count as the same walk. They may be one street as drawn
    -- by two maps, or its two sidewalks.
    v_alike_m constant float8 := 30;
    -- Simplify lines with this tolerance, because the time to compare two lines is proportional to the product of their
    -- vertex counts.
    v_bend_m constant float8 := 1;
    v_first constant json := p_ours -> 'features' -> 0;
    v_shortest constant json := case when (v_first -> 'properties' ->> 'aversion')::float8 = 0 then v_first -> 'properties' end;
    v_line constant geometry := st_geomfromgeojson(v_first -> 'geometry');
    v_at constant timestamptz := (p_ours ->> 'local_time')::timestamp at time zone (p_ours ->> 'time_zone');
    v_speed_mps constant float8 := (p_ours ->> 'walking_speed_mps')::float8;
    v_city core.cities;
    v_ours geometry[];
    v_theirs geometry[];
begin
    if st_length(v_line) = 0 then -- Our walk starts at its destination, so there is no alternative to offer.
        return json_build_object('features', '[]'::json, 'notice', null);
    end if;
    v_theirs := array(
        select k.line
        from json_array_elements(p_walks) with ordinality as w (walk, nth)
        cross join lateral core.outside_line(w.walk ->> 'polyline', (w.walk ->> 'duration_s')::float8, v_line) as k (line)
        where k.line is not null
        order by w.nth
    );
    if v_theirs = '{}' then
        return json_build_object(
            'features', '[]'::json, 'notice', 'Another routing engine was asked too, but gave no walk that can be used.');
    end if;
    v_city := core.route_city(v_line);
    v_ours := array(
        select st_simplify(core.line_in_metres(st_geomfromgeojson(f.feature -> 'geometry'), v_city.utm_srid), v_bend_m)
        from json_array_elements(p_ours -> 'features') as f (feature)
    );
    return (
        with walks as (
            select t.nth, t.line, st_simplify(core.line_in_metres(t.line, v_city.utm_srid), v_bend_m) as line_m
            from unnest(v_theirs) with ordinality as t (line, nth)
        ),

        -- MATERIALIZED rates each walk once. Without it, the rating is repeated for each figure, which takes five times
        -- as long.
        offered as materialized (
            select w.line, core.line_safety(v_city, w.line, v_at, v_speed_mps) as safety
            from walks as w
            where not exists (select from unnest(v_ours) as o (line_m) where st_hausdorffdistance(o.line_m, w.line_m) < v_alike_m)
                and not exists (
                    select from walks as o where o.nth < w.nth and st_hausdorffdistance(o.line_m, w.line_m) < v_alike_m)
                and not core.passes_closed(v_city, w.line_m, v_ours[1], v_at, v_speed_mps)
        ),

        rated as (
            select
                o.line,
                (o.safety ->> 'length_m')::numeric as length_m,
                (o.safety ->> 'exposure')::numeric as exposure,
                o.safety -> 'risk' as risk,
                o.safety -> 'covered_share' as covered_share,
                o.safety -> 'isolated_m' as isolated_m,
                o.safety -> 'isolated_stretches' as isolated_stretches,
                o.safety -> 'method' as method
            from offered as o
        )

        select json_build_object('notice', (
            -- Add a notice if one of these walks crosses an area whose crime data omits violent crime, unless our own
            -- response already has that notice.
            select min(n.notice) from offered as o cross join lateral core.violence_notice(v_city.city_id, o.line) as n (notice)
            where strpos(coalesce(p_ours ->> 'notice', ''), n.notice) = 0
        ), 'features', coalesce(json_agg(json_build_object(
            'type', 'Feature',
            'geometry', st_asgeojson(r.line, 6)::json,
            'properties', json_build_object(
                'label', 'alternative ' || r.nth,
                'source', p_source,
                'attribution', p_attribution,
                'length_m', r.length_m,
                'duration_s', round((r.length_m / v_speed_mps)::numeric),
                'exposure', r.exposure,
                'risk', r.risk,
                'length_diff_m', r.length_m - (v_shortest ->> 'length_m')::numeric,
                'exposure_diff', r.exposure - (v_shortest ->> 'exposure')::numeric,
                'covered_share', r.covered_share,
                'isolated_m', r.isolated_m,
                'isolated_stretches', r.isolated_stretches,
                'method', r.method)) order by r.nth), '[]'))
        from (select *, row_number() over (order by exposure, length_m) as nth from rated) as r
    );
end
$$;

comment on function tasks.outside_routes(json, json, text, text) is
'Rate another routing engine''s walks as api.route_safety does. p_walks is an array of {polyline (precision 6), duration_s}, and p_ours is a response of api.safe_routes. Returns "features", with the lowest exposure to risk first. Also returns a "notice" if no walk is usable, or if the crime data along a walk omits violent crime. A walk is left out if it nearly equals one of ours or an earlier one in p_walks, or passes a gate or way that is closed at that hour.';
alter function tasks.outside_routes(json, json, text, text) owner to saferoute_tasks;
grant execute on function tasks.outside_routes(json, json, text, text) to authenticator;
