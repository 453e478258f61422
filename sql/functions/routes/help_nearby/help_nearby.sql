create or replace function core.help_nearby(
    p_position geometry, p_at timestamptz, p_needs core.walker_needs, p_places core.help_place[] default null,
    p_routes json[] default null
) returns json
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = 'off'
as $$
declare
    v_city core.cities;
    v_facts record;
    v_local timestamp;
    v_place core.help_place;
    v_n integer := 0;
    v_answer record;
    v_walk json;
    v_figures record;
    v_entry json;
    v_places json[] := '{}';
    v_behind_steps json[] := '{}'; -- These only fill the list up.
begin
    perform core.check_time(p_at);
    perform core.refuse_swapped(p_position);
    v_city := core.city_at(p_position);
    perform core.snap_position(v_city, p_position);
    v_facts := core.city_facts(v_city);
    v_local := p_at at time zone v_city.time_zone;
    p_places := coalesce(p_places, core.help_places(v_city, p_position, p_at, p_needs));
    foreach v_place in array p_places loop
        v_n := v_n + 1;
        exit when cardinality(v_places) = 6;
        begin
            -- Take the last route of the response. There is usually only one. After dark and without crime data there
            -- may be two, and the last one avoids isolated ways.
            select * into v_answer
            from json_to_record(coalesce(p_routes[v_n], core.safe_routes(core.help_wish(p_position, v_place, p_at, p_needs))))
                as a (features json, start_distance_m numeric, end_distance_m numeric, start_obstacle text, end_obstacle text);
            v_walk := v_answer.features -> -1;
        exception
            when sqlstate 'SR011' or sqlstate 'SR012' or sqlstate 'SR014' then
                continue; -- Skip this place, because no route leads there.
        end;
        select * into v_figures from json_to_record(v_walk -> 'properties') as f (length_m numeric, duration_s numeric, steps text);
        continue when v_place.open_min * 60 <= v_figures.duration_s;
        continue when v_place.kind not in ('police', 'hospital') and v_figures.steps like '%private%'
            and core.is_for_residents(v_city, st_point(v_place.lon, v_place.lat, 4326), p_position);
        v_entry := concat(core.unclosed_json_object(json_build_object(
            'name', v_place.name,
            'kind', v_place.kind,
            'lon', round(v_place.lon::numeric, 6),
            'lat', round(v_place.lat::numeric, 6),
            'address', core.address_text(v_place.street, v_place.house_number, v_facts.country),
            'status', case when v_place.open_min is null then 'unknown' else 'open' end,
            'open_until', case
                when v_place.open_min < 10080 then to_char(v_local + make_interval(mins => v_place.open_min), 'YYYY-MM-DD"T"HH24:MI')
            end,
            'opening_hours', v_place.opening_hours,
            'length_m', v_figures.length_m,
            'duration_s', v_figures.duration_s,
            'start_distance_m', v_answer.start_distance_m,
            'end_distance_m', v_answer.end_distance_m,
            'start_obstacle', v_answer.start_obstacle,
            'end_obstacle', v_answer.end_obstacle,
            'walk', v_walk
        )), case when p_needs.is_step_free then format(
            -- An accessible door is of no use behind steps.
            ', "wheelchair" : "%s"',
            case when (v_place.wheelchair, v_answer.end_obstacle) = ('yes', 'steps') then 'unknown' else v_place.wheelchair end)
        end, '}');
        if v_answer.end_obstacle = 'steps' and v_place.kind not in ('police', 'hospital') then
            v_behind_steps := v_behind_steps || v_entry;
        else
            v_places := v_places || v_entry;
        end if;
    end loop;
    v_places := (v_places || v_behind_steps)[:6];
    -- A walk with a warning is better than no help, if a circle covers her only way out.
    if cardinality(v_places) = 0 and core.widened_to(p_needs.keep_away, p_position) is not null then
        p_needs.keep_away := core.widened_to(p_needs.keep_away, p_position);
        return core.help_nearby(p_position, p_at, p_needs, p_places);
    end if;
    return json_build_object(
        'city', v_city.name,
        'local_time', to_char(v_local, 'YYYY-MM-DD"T"HH24:MI'),
        'emergency_number', v_facts.emergency_number,
        'notice', nullif(concat_ws(' ', case
            when cardinality(v_places) = 0 then 'The map shows no place within 2 km that may be open. There may be places that it lacks.'
            when not exists (select from unnest(v_places) as p where p ->> 'status' = 'open')
                then 'No place within 2 km is known to be open. The opening hours of these places are unknown.'
        end, case when p_needs.is_step_free or p_needs.keep_away is not null then concat_ws(' ',
            case when p_needs.is_step_free then 'Places without a step-free way are left out.' end,
            case when exists (
                select from unnest(v_places) as p where p ->> 'end_obstacle' in ('steps', 'inaccessible')
            ) then 'Places that a wheelchair may not be able to enter come last.' end,
            case when p_needs.keep_away is not null then 'Places in or behind an area to keep away from may be left out.' end,
            core.needs_notice(
                p_needs, array[(core.nearest_street(v_city, p_position)).edge_id],
                core.circles_on_map(array[v_city], p_needs.keep_away)))
        end), ''),
        'places', (
            select coalesce(json_agg(p order by
                p ->> 'end_obstacle' in ('steps', 'inaccessible') is true, p ->> 'status',
                (p ->> 'length_m')::float8 + case p ->> 'end_obstacle' when 'partly_accessible' then 300 else 0 end), '[]')
            from unnest(v_places) as p
        )
    );
end
$$;

comment on function core.help_nearby(geometry, timestamptz, core.walker_needs, core.help_place[], json[]) is
'Builds the response of api.help_nearby for a position (EPSG:4326) at a time. A caller that already has core.help_places, or the responses of api.safe_routes for some of them, passes these. Raises SR014 if the position is in no imported city, and SR011 if no street is near.';
grant execute on function core.help_nearby(
    geometry, timestamptz, core.walker_needs, core.help_place[], json[]
) to saferoute_api;
