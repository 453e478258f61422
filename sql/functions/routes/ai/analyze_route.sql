create or replace function core.analyze_route(
    p_user_id uuid, p_analysis_id uuid, p_route text, p_at timestamptz, p_language text
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_line constant geometry := core.read_route(p_route);
    v_city constant core.cities := core.route_city(v_line);
    -- If a retry gives no time, use the time of the first request, so that the retry describes the same walk.
    v_at constant timestamptz := coalesce(p_at, (
        select a.walked_at from core.route_analyses as a where a.analysis_id = p_analysis_id and a.user_id = p_user_id
    ), now());
    v_safety json;
    v_analysis core.route_analyses;
    v_known core.route_analyses;
begin
    if p_analysis_id is null then
        perform core.fail('SR018', 'analysis_id is missing. Send a new UUID.');
    end if;
    perform core.check_time(v_at);
    v_safety := core.line_safety(v_city, v_line, v_at);
    v_analysis.analysis_id := p_analysis_id;
    v_analysis.user_id := p_user_id;
    v_analysis.city_id := v_city.city_id;
    v_analysis.language := core.analysis_language(p_language);
    v_analysis.walked_at := v_at;
    v_analysis.week_part := core.week_part(core.week_hour(v_at, v_city.time_zone));
    v_analysis.data_period := core.figures_period(v_city.city_id);
    v_analysis.stretches := core.route_stretches(
        v_city, v_safety -> 'segments', (v_safety ->> 'is_dark')::boolean, v_analysis.week_part, v_analysis.data_period);
    v_analysis.asked_at := clock_timestamp();
    -- Commit asynchronously, for speed. A crash may lose the latest analyses, but clients simply request them again.
    perform set_config('synchronous_commit', 'off', true);
    insert into core.route_analyses (
        analysis_id, user_id, city_id, language, walked_at, week_part, data_period, stretches, asked_at
    )
    select
        v_analysis.analysis_id, v_analysis.user_id, v_analysis.city_id, v_analysis.language, v_analysis.walked_at,
        v_analysis.week_part, v_analysis.data_period, v_analysis.stretches, v_analysis.asked_at
    on conflict (analysis_id) do nothing;
    if not found then
        select a.* into v_known from core.route_analyses as a where a.analysis_id = p_analysis_id and a.user_id = p_user_id;
        if v_known.analysis_id is null or v_known.language <> p_language
            or (v_known.week_part, core.analysed_route_cells(v_known)) <> (v_analysis.week_part, core.analysed_route_cells(v_analysis)) then
            perform core.fail('SR121', format('analysis %s', p_analysis_id));
        end if;
        v_analysis := v_known;
    end if;
    perform core.queue_segment_texts(v_analysis);
    -- Concatenate the two JSON objects as text. Parsing them again would cost as much as building them.
    return concat(left(core.analysis_summary(v_analysis)::text, -1), ', "safety": ', v_safety, '}');
end
$$;

comment on function core.analyze_route(uuid, uuid, text, timestamptz, text) is
'Implements api.analyze_route for one user, and queues the missing texts for a model to write. A null p_at means now or, on a retry, the time of the first request. Raises SR121 if the analysis id was already used for a different route.';
grant execute on function core.analyze_route(uuid, uuid, text, timestamptz, text) to saferoute_api;
