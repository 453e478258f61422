create or replace function tasks.format_walks(p_route text, p_at text, p_question json, p_found json) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select coalesce(
    case when p_found is not null then routing.format_walks(p_question, p_found)::json end,
    (
        select api.safe_routes(t.from_lon, t.from_lat, t.to_lon, t.to_lat, t.depart_at)
        from json_to_record(core.route_trip(p_route, p_at))
            as t (from_lon float8, from_lat float8, to_lon float8, to_lat float8, depart_at timestamptz)
    ))
$$;

comment on function tasks.format_walks(text, text, json, json) is
'Returns the result of api.safe_routes between the ends of a report''s route. p_found is the route engine''s response to the request p_question. If p_found is null or was computed on an outdated street network, PostgreSQL runs the search instead.';
alter function tasks.format_walks(text, text, json, json) owner to saferoute_tasks;
grant execute on function tasks.format_walks(text, text, json, json) to worker;
