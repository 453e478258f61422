create or replace function tasks.text_batches(p_provider text) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.text_batches(p_provider)
$$;

comment on function tasks.text_batches(text) is
'Returns a provider''s open batch jobs, each with its calls.';
alter function tasks.text_batches(text) owner to saferoute_tasks;
grant execute on function tasks.text_batches(text) to worker;
