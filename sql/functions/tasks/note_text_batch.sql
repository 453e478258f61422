create or replace function tasks.note_text_batch(p_job text, p_provider text, p_calls jsonb) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.note_text_batch(p_job, p_provider, p_calls)
$$;

comment on function tasks.note_text_batch(text, text, jsonb) is
'Records a batch job that is running at a model provider. A null p_calls means that the job has ended, and deletes its record.';
alter function tasks.note_text_batch(text, text, jsonb) owner to saferoute_tasks;
grant execute on function tasks.note_text_batch(text, text, jsonb) to worker;
