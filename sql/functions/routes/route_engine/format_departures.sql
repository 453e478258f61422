create or replace function routing.format_departures(p_questions json, p_found json) returns json
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
begin
    return (
        select core.format_departures((array_agg(c.city))[1], array_agg(c.offer order by q.n))
        from rows from (json_array_elements(p_questions), json_array_elements(p_found)) with ordinality as q (question, walks, n)
        cross join lateral core.engine_offer(q.question, q.walks) as c
        having bool_and((c.city).city_id is not null)
    );
end
$$;

alter function routing.format_departures(json, json) owner to saferoute_api;
comment on function routing.format_departures(json, json) is
'Build the response of api.safest_departure from the requests of routing.plan_departures and the route engine''s results. Returns null if this server''s map differs from the engine''s.';
grant execute on function routing.format_departures(json, json) to authenticator;
