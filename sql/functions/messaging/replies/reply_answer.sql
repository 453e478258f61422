create or replace function core.reply_answer(p_answer jsonb, p_delivery_ids uuid[]) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_answer ->> 'result' <> 'unknown' then
        select jsonb_build_object(
            'language', min(d.language), 'from_name', string_agg(distinct d.from_name, ', '),
            'drill', coalesce(bool_and(a.is_drill) and p_answer ->> 'result' <> 'outdated', false)
        ) || p_answer into p_answer
        from core.alert_deliveries as d
        inner join core.alerts as a on d.alert_id = a.alert_id
        where d.delivery_id = any(p_delivery_ids);
    end if;
    if p_answer ?| '{emergency_number,advice}' or p_answer -> 'omits_request' = 'true' then
        p_answer['body'] := core.message_text(
            concat(
                case when p_answer -> 'drill' = 'true' then 'drill_' end,
                coalesce(p_answer ->> 'template', 'reply_' || (p_answer ->> 'result'))
            ),
            'sms', p_answer ->> 'language', null, p_answer ->> 'emergency_number', p_answer -> 'omits_request' = 'true',
            p_answer ->> 'advice'
        ) -> 'body';
    end if;
    return p_answer - '{emergency_number,omits_request,advice}'::text[];
end
$$;

comment on function core.reply_answer(jsonb, uuid[]) is
'Completes the answer to a text or a key press, which has the result, with the language, the names of the walkers and '
'whether it is about a drill. p_delivery_ids are the messages about alerts that it refers to. If the template must '
'name the emergency number, add advice or omit a word that would not work, body is the text to use instead.';
grant execute on function core.reply_answer(jsonb, uuid[]) to saferoute_tasks;
