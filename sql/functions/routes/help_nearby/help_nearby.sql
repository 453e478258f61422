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
    v_has_closures boolean;
    v_refused_for text;
    v_unreached core.help_place[] := '{}';
    v_unfit core.help_place[] := '{}'; -- Only her needs rule out a walk to these.
begin
    perform core.check_time(p_at);
    perform core.refuse_swapped(p_position);
    v_city := core.city_at(p_position);
    perform core.snap_position(v_city, p_position);
    v_facts := core.city_facts(v_city);
    v_local := p_at at time zone v_city.time_zone;
    v_has_closures := exists (select from core.local_layers as l where l.city_id = v_city.city_id and l.kind = 'closures');
    p_places := coalesce(p_places, core.help_places(v_city, p_position, p_at, p_needs));
    foreach v_place in array p_places loop
        v_n := v_n + 1;
        exit when cardinality(v_places) = 6;
        begin
            -- Several walks out of a closed district would take so long that she got no answer.
            if p_routes[v_n] is null and cardinality(v_places) > 0 and v_has_closures
                and core.is_long_way_out(core.first_trip(core.help_wish(p_position, v_place, p_at, p_needs))) then
                v_unreached := v_unreached || v_place;
                continue;
            end if;
            -- Take the last route of the response. There is usually only one. After dark and without crime data there
            -- may be two, and the last one avoids isolated ways.
            select * into v_answer
            from json_to_record(coalesce(p_routes[v_n], core.safe_routes(core.help_wish(p_position, v_place, p_at, p_needs))))
                as a (features json, start_distance_m numeric, end_distance_m numeric, start_obstacle text, end_obstacle text);
            v_walk := v_answer.features -> -1;
        exception
            when sqlstate 'SR011' or sqlstate 'SR012' or sqlstate 'SR014' then
                get stacked diagnostics v_refused_for = column_name;
                if v_refused_for in ('step_free', 'keep_away') then
                    v_unfit := v_unfit || v_place;
                else
                    v_unreached := v_unreached || v_place;
                end if;
                continue;
        end;
        select * into v_figures from json_to_record(v_walk -> 'properties') as f (length_m numeric, duration_s numeric, steps text);
        continue when v_place.open_min * 60 <= v_figures.duration_s;
        continue when v_place.kind not in ('police', 'hospital') and v_figures.steps like '%private%'
            and core.is_for_residents(v_city, st_point(v_place.lon, v_place.lat, 4326), p_position);
        v_entry := concat(core.unclosed_json_object(core.help_entry(v_place, v_local, v_facts.country)), ', ', substr(core.unclosed_json_object(json_build_object(
            'length_m', v_figures.length_m,
            'duration_s', v_figures.duration_s,
            'start_distance_m', v_answer.start_distance_m,
            'end_distance_m', v_answer.end_distance_m,
            'start_obstacle', v_answer.start_obstacle,
            'end_obstacle', v_answer.end_obstacle,
            'walk', v_walk
        )), 2), case when p_needs.is_step_free then format(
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
    if cardinality(v_places) = 0 then
        v_unreached := v_unreached || v_unfit;
    end if;
    return json_build_object(
        'city', v_city.name,
        'local_time', to_char(v_local, 'YYYY-MM-DD"T"HH24:MI'),
        'emergency_number', v_facts.emergency_number,
        'notice', nullif(concat_ws(' ', case
            when cardinality(v_places) = 0 and cardinality(v_unreached) > 0
                then 'No walk was found to any place nearby, so they are listed without one.'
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
                p ->> 'end_obstacle' in ('steps', 'inaccessible') is true,
                core.help_rank(p ->> 'kind', p ->> 'status' = 'open', (p ->> 'length_m')::float8 + case p ->> 'end_obstacle'
                    when 'partly_accessible' then 300 when 'closed' then (p ->> 'end_distance_m')::float8 else 0 end)), '[]')
            from unnest(v_places) as p
        ),
        'places_without_walk', (
            select coalesce(json_agg(
                core.help_entry(u, v_local, v_facts.country)::jsonb || jsonb_build_object('distance_m', round(u.metres::numeric, 1))
                order by core.help_rank(u.kind, u.open_min is not null, u.metres)), '[]')
            from unnest(v_unreached[:6]) as u
        )
    );
end
$$;

comment on function core.help_nearby(geometry, timestamptz, core.walker_needs, core.help_place[], json[]) is
'Builds the response of api.help_nearby for a position (EPSG:4326) at a time. A caller that already has core.help_places, or the responses of api.safe_routes for some of them, passes these. Raises SR014 if the position is in no imported city, and SR011 if no street is near.';
grant execute on function core.help_nearby(
    geometry, timestamptz, core.walker_needs, core.help_place[], json[]
) to saferoute_api;
