create or replace function tasks.tell_walks(p_route text, p_at text, p_question json, p_found json) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select tasks.format_walks(p_route, p_at, p_question, p_found)
$$;

comment on function tasks.tell_walks(text, text, json, json) is
'The former name of tasks.format_walks. Releases before 1.0 call it during a rolling upgrade.';
alter function tasks.tell_walks(text, text, json, json) owner to saferoute_tasks;
grant execute on function tasks.tell_walks(text, text, json, json) to worker;
