create or replace function core.ai_models_on_offer() returns setof core.ai_models
language sql stable parallel safe security invoker
as $$
select m.*
from core.ai_models as m
where m.offered_at > clock_timestamp() - interval '2 minutes' and coalesce(m.closed_until, '-infinity') <= clock_timestamp()
$$;

comment on function core.ai_models_on_offer() is
'Returns the AI models that workers can call now: those that a worker has registered in the last two minutes (tasks.offer_ai_model) and that are not paused. The result is empty if no provider is configured or no worker is running. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.ai_models_on_offer() to saferoute_api, saferoute_tasks;
