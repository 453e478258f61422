create or replace function core.open_questions(p_channel text, p_from text, p_at timestamptz)
returns table (question core.questions, sender text, kinds text[], is_current boolean)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_written_at constant timestamptz := p_at - core.reply_delay();
    v_addresses text[] := core.sender_numbers(p_from);
    v_contact_ids uuid[];
begin
    if p_channel <> 'sms' then
        select array_agg(m.contact_address), array_agg(m.contact_id) into v_addresses, v_contact_ids
        from core.contact_messengers as m
        where m.channel = p_channel and m.address = p_from;
    end if;

    return query
    with asked as (
        select
            q as question, q.*, k.sender, k.lasts, k.once_answered,
            q.state = 'waiting' as is_waiting,
            -- A subject is an alert, the end of somebody's walks, her own warnings, or one of her own watches.
            (q.user_id, q.alert_id, k.sender, k.lasts, case when k.lasts is null then q.journey_id end)::text as subject
        from core.questions as s
        cross join jsonb_populate_record(s, case
            when s.alert_id is null or core.has_consent(s.alert_id, s.contact_id, null, s.address, true) then '{}'
            else '{"kind": "withdrawn", "state": "closed"}'
        end::jsonb) as q
        inner join core.question_kinds as k on q.kind = k.kind
        where s.address = any(v_addresses) and replace(s.channel, 'voice', 'sms') = p_channel
            and coalesce(s.contact_id = any(v_contact_ids), true)
            -- Providers report whole seconds.
            and p_at between date_trunc('second', s.begins_at) and s.ends_at
    ),

    ordered as (
        select
            a.*,
            lead(a.asked_at) over (partition by a.subject order by a.is_waiting, a.asked_at, a.kind) as replaced_at
        from asked as a
    ),

    newest as materialized (select o.* from ordered as o where o.replaced_at is null)

    select
        n.question, n.sender,
        case when n.answered_at is null and date_trunc('second', n.asked_at) <= p_at then n.kind
            else n.once_answered
        end || array(
            select o.kind from ordered as o
            where o.subject = n.subject and o.replaced_at > v_written_at
                and coalesce(o.answered_at > case o.sender when 'walker' then v_written_at else p_at end, true)
        ),
        case
            when n.is_drill then
                n.is_waiting and not bool_or(n.is_waiting and n.sender = 'contact' and not n.is_drill) over ()
            -- Friends leave together, and one's arrival must not hold up the other's answer to a later warning.
            when n.kind = 'arrival'
                and n.asked_at < max(n.asked_at) filter (where n.is_waiting and n.sender = 'walker') over () then false
            when n.is_waiting or coalesce(n.asked_at + n.lasts > p_at, true) then true
            -- A reply may be about an all-clear, an arrival or an answered warning for 30 minutes.
            -- The last message on a phone is still answered hours later, unless an alarm or warning is waiting.
            else n.asked_at >= greatest(
                p_at - case when bool_or(n.is_waiting) over () then interval '30 minutes' else '12 hours' end,
                max(n.asked_at) filter (where n.kind <> 'arrival') over ()
            )
        end
    from newest as n;
end
$$;

comment on function core.open_questions(text, text, timestamptz) is
'Returns the newest question on each subject that a number or chat had been asked at p_at. kinds begins with its '
'kind, followed by those of the questions that it has only just replaced. A question that is not current is old, or a '
'drill beside a real alert.';
grant execute on function core.open_questions(text, text, timestamptz) to saferoute_tasks;
