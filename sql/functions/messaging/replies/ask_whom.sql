create or replace function core.ask_whom(
    p_questions core.questions[], p_meanings text[], out answer jsonb, out delivery_ids uuid[]
) returns record
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_may_reopen constant boolean := 'missing' = any(p_meanings);
begin
    perform core.append_alert_event(q.alert_id, 'asked_which', q.delivery_id, jsonb_build_object(
        'contact_id', q.contact_id, 'meaning', p_meanings[q.ordinality]
    ))
    from unnest(p_questions) with ordinality as q
    where q.alert_id is not null and (q.state = 'waiting' or v_may_reopen);

    select
        '{"result": "which"}' || case
            when bool_or(q.contact_id is null) then jsonb_build_object(
                'template', 'reply_you_or_other', 'language', min(q.language) filter (where q.contact_id is null),
                'from_name', string_agg(distinct core.plain_name(q.from_name), ', '), 'drill', false
            )
            else '{}'
        end,
        coalesce(
            array_agg(q.delivery_id) filter (where q.alert_id is not null and (q.state = 'waiting' or v_may_reopen)),
            array_agg(q.delivery_id)
        )
    into answer, delivery_ids
    from unnest(p_questions) as q;
end
$$;

comment on function core.ask_whom(core.questions[], text[]) is
'Returns the answer to a reply that fits these questions about different people, and records in their alerts what it '
'would have meant.';
grant execute on function core.ask_whom(core.questions[], text[]) to saferoute_tasks;
