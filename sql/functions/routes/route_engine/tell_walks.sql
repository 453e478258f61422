create or replace function routing.tell_walks(p_question json, p_found json, p_is_brief boolean default false) returns text
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select routing.format_walks(p_question, p_found, p_is_brief)
$$;

alter function routing.tell_walks(json, json, boolean) owner to saferoute_api;
comment on function routing.tell_walks(json, json, boolean) is
'The former name of routing.format_walks. Releases before 1.0 call it during a rolling upgrade.';
grant execute on function routing.tell_walks(json, json, boolean) to authenticator, saferoute_tasks;
