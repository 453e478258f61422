create or replace function core.reply_answer(p_answer jsonb, p_delivery_ids uuid[], p_channel text default 'sms')
returns json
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
    p_answer := p_answer || jsonb_strip_nulls(jsonb_build_object('body', core.message_text(
        concat(
            case when p_answer -> 'drill' = 'true' then 'drill_' end,
            coalesce(p_answer ->> 'template', 'reply_' || (p_answer ->> 'result')),
            case when p_answer -> 'closes_by_link' = 'true' then '_by_link' end
        ),
        p_channel, p_answer ->> 'language', null, p_answer ->> 'emergency_number', p_answer -> 'omits_request' = 'true',
        p_answer ->> 'advice', p_answer ? 'has_notice'
    ) -> 'body'));
    if p_answer ->> 'from_name' is null and strpos(p_answer ->> 'body', '{from_name}') > 0 then
        p_answer['from_name'] := to_jsonb(core.service_name());
    end if;
    return p_answer - '{emergency_number,omits_request,advice,has_notice,closes_by_link}'::text[];
end
$$;

comment on function core.reply_answer(jsonb, uuid[], text) is
'Completes the answer to a text or a key press, which has the result, with the language, the names of the walkers and '
'whether it is about a drill. p_delivery_ids are the messages about alerts that it refers to. body is the text for '
'p_channel, which is sms or voice.';
grant execute on function core.reply_answer(jsonb, uuid[], text) to saferoute_tasks;
