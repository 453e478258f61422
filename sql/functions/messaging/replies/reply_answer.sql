create or replace function core.reply_answer(p_answer jsonb, p_delivery_ids uuid[]) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select (case when p_answer ->> 'result' = 'unknown' then '{}' else jsonb_build_object(
    'language', min(d.language), 'from_name', string_agg(distinct d.from_name, ', '),
    'drill', coalesce(bool_and(a.is_drill) and p_answer ->> 'result' <> 'outdated', false)
) end || p_answer)::json
from core.alert_deliveries as d
inner join core.alerts as a using (alert_id)
where d.delivery_id = any(p_delivery_ids)
$$;

comment on function core.reply_answer(jsonb, uuid[]) is
'Completes the answer to an SMS or a key press, which has the result, with the language, the names of the walkers and whether it is about a drill. p_delivery_ids are the messages about alerts that the answer refers to.';
grant execute on function core.reply_answer(jsonb, uuid[]) to saferoute_tasks;
