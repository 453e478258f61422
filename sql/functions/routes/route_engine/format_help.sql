create or replace function routing.format_help(p_question json, p_found json) returns json
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    return (
        select core.help_nearby(core.position(q.lon, q.lat), q.at, q.needs, q.places, array(
            select case when json_typeof(t.walks) = 'array' then routing.format_walks(t.trip, t.walks)::json end
            from rows from (json_array_elements(q.trips), json_array_elements(p_found)) with ordinality as t (trip, walks, n)
            order by t.n))
        from json_to_record(p_question) as q (
            lon float8, lat float8, at timestamptz, needs core.walker_needs, places core.help_place[], trips json)
    );
end
$$;

alter function routing.format_help(json, json) owner to saferoute_api;
comment on function routing.format_help(json, json) is
'Build the response of api.help_nearby from the request of routing.plan_help and the route engine''s results.';
grant execute on function routing.format_help(json, json) to authenticator;
