create or replace function tasks.note_concerns(p_host text, p_findings jsonb) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_concerns(p_host, p_findings, now())
$$;

comment on function tasks.note_concerns(text, jsonb) is
'Records the current concerns and the findings of `saferoute check`, and returns the news to e-mail to the operator.';
alter function tasks.note_concerns(text, jsonb) owner to saferoute_tasks;
grant execute on function tasks.note_concerns(text, jsonb) to worker;
