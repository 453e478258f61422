create or replace function tasks.note_ai_trouble(p_model text, p_error text, p_closed_for interval) returns boolean
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_ai_trouble(p_model, p_error, p_closed_for)
$$;

comment on function tasks.note_ai_trouble(text, text, interval) is
'Records the error with which calls to a language model fail, and pauses calls to that model for p_closed_for. Returns true if the error differs from the last one recorded, so that the worker logs each error only once.';
alter function tasks.note_ai_trouble(text, text, interval) owner to saferoute_tasks;
grant execute on function tasks.note_ai_trouble(text, text, interval) to worker;
