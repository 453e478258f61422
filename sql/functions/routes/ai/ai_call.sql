create or replace function tasks.ai_call(p_call_id uuid) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select json_build_object(
    'provider', c.provider, 'model', c.model, 'state', c.state, 'reserved', c.cost, 'asked_at', c.asked_at)
from core.ai_calls as c
where c.call_id = p_call_id
$$;

comment on function tasks.ai_call(uuid) is
'Returns the data that a worker needs to record the final cost of a model call (see tasks.settle_ai_call): provider, model, state, asked_at, and the reserved cost in US dollars.';
alter function tasks.ai_call(uuid) owner to saferoute_tasks;
grant execute on function tasks.ai_call(uuid) to worker;
