create or replace function api.analyze_route(
    analysis_id uuid, route text, at timestamptz default null, language text default null
) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.analyze_route(
    core.require_user(), analyze_route.analysis_id, analyze_route.route, analyze_route.at, analyze_route.language)
$$;

comment on function api.analyze_route(uuid, text, timestamptz, text) is
'Explain the risk of a walk, stretch by stretch. `analysis_id` is a new UUID, `route` is as in route_safety, `at` is when the walk begins (default: now), and `language` is en, es, fr, de, pt or hi (default: from Accept-Language). The response has `safety`, as from route_safety, and a text with figures for each stretch. While `state` is `writing`, poll route_analysis for improved texts.';
alter function api.analyze_route(uuid, text, timestamptz, text) owner to saferoute_api;
grant execute on function api.analyze_route(uuid, text, timestamptz, text) to authenticated;
