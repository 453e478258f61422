create or replace function core.text_batches(p_provider text) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(json_agg(
    json_build_object('job', b.job, 'calls', b.calls, 'age_s', extract(epoch from now() - b.begun_at)) order by b.begun_at), '[]')
from core.text_batches as b
where b.provider = p_provider
$$;

comment on function core.text_batches(text) is
'Returns the unfinished batch jobs at a model provider, each with job, age_s and calls. The field "calls" lists the claim and the cost reservation of each model call, in the order of the job''s responses.';
grant execute on function core.text_batches(text) to saferoute_tasks;
