create or replace function tasks.note_ai_trouble(p_model text, p_error text, p_closed_for interval) returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_is_news boolean;
begin
    select bool_or(m.error is distinct from p_error) into v_is_news from core.ai_models as m where m.model = p_model;
    update core.ai_models as m
    set error = p_error, closed_until = greatest(m.closed_until, clock_timestamp() + p_closed_for)
    where m.model = p_model;
    return coalesce(v_is_news, false);
end
$$;

comment on function tasks.note_ai_trouble(text, text, interval) is
'Records why a model fails, and pauses it for p_closed_for. Returns true if the error has changed, so that the worker logs it only once.';
alter function tasks.note_ai_trouble(text, text, interval) owner to saferoute_tasks;
grant execute on function tasks.note_ai_trouble(text, text, interval) to worker;
