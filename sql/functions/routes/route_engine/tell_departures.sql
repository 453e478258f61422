create or replace function routing.tell_departures(p_questions json, p_found json) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select routing.format_departures(p_questions, p_found)
$$;

alter function routing.tell_departures(json, json) owner to saferoute_api;
comment on function routing.tell_departures(json, json) is
'The former name of routing.format_departures. Releases before 1.0 call it during a rolling upgrade.';
grant execute on function routing.tell_departures(json, json) to authenticator;
