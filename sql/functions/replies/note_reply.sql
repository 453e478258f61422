create or replace function core.note_reply(
    p_provider text,
    p_from text,
    p_text text,
    p_to text default null,
    p_reply_id text default null,
    p_at timestamptz default null
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_checksum constant smallint := hashtext(concat(p_from, p_text)) % 32768;
    v_taken core.taken_replies;
    v_alerts record;
    v_warning record;
    v_meaning text;
    v_answer jsonb;
begin
    if p_reply_id is not null then
        insert into core.taken_replies as r (provider, reply_id, checksum)
        values (p_provider, p_reply_id, v_checksum)
        on conflict (provider, reply_id) do update set checksum = excluded.checksum, answer = null
        where r.checksum <> excluded.checksum;
        if not found then
            select r.* into v_taken from core.taken_replies as r where r.provider = p_provider and r.reply_id = p_reply_id;
            return case when p_at is null and v_taken.answer is not null then core.reply_answer(v_taken.answer, v_taken.delivery_ids) end;
        end if;
    end if;
    -- This call also locks the walkers.
    if core.withdraw_by_reply(p_from, p_text, p_to) then
        return null;
    end if;
    select
        array_agg(r.delivery_id) as delivery_ids, count(distinct r.user_id) as walkers, bool_or(r.is_open) as is_open,
        max(r.asked_at) as asked_at, bool_or(r.is_yes) as is_yes
    into v_alerts
    from core.replied_alerts(p_from, p_text, p_at) as r;
    select l as link, lower(split_part(u.language, '-', 1)) as language, w.state in ('late', 'overdue') as is_waiting
    into v_warning
    from core.users as u
    inner join core.check_in_links as l on u.user_id = l.user_id
    inner join core.watches as w on l.journey_id = w.journey_id
    where u.phone = any(core.sender_numbers(p_from)) and l.expires_at > clock_timestamp()
        and date_trunc('second', l.made_at) <= coalesce(p_at, 'infinity')
    order by w.state in ('late', 'overdue') desc, l.made_at desc
    limit 1;
    if found then
        v_meaning := core.reply_meaning(p_text, 'walker');
    elsif v_alerts.is_open is not true then
        -- Without a warning there is nothing to say yes to. But a walker may cry for help, or write to the contacts of her alert.
        select
            jsonb_populate_record(null::core.check_in_links, jsonb_build_object('user_id', u.user_id)) as link,
            lower(split_part(u.language, '-', 1)) as language, false as is_waiting
        into v_warning
        from core.users as u
        where u.phone = any(core.sender_numbers(p_from)) and exists (
            select from (
                select a.ended_at from core.shown_alerts as a where a.user_id = u.user_id and not a.is_drill
                union all
                select w.ended_at from core.watches as w where w.user_id = u.user_id
            ) as e
            where e.ended_at is null or v_alerts.delivery_ids is null and e.ended_at > now() - interval '24 hours'
        )
        limit 1;
        v_meaning := case when found then nullif(core.reply_meaning(p_text, 'walker'), 'yes') end;
    end if;

    -- The sender may be a warned walker and also a contact in an open alert. If the words fit only one of the two, they
    -- decide. Otherwise the reply answers the newer of the messages that are waiting.
    if v_meaning is not null and (case
        when v_alerts.is_open is not true then true
        when v_alerts.is_yes and v_meaning <> 'yes' then false
        when not v_alerts.is_yes and v_meaning <> 'unclear' then v_warning.is_waiting or v_meaning = 'yes' or v_alerts.asked_at is null
        else v_warning.is_waiting and (v_warning.link).made_at >= coalesce(v_alerts.asked_at, '-infinity')
    end) then
        v_answer := core.answer_walker(v_warning.link, p_text, v_meaning, p_at) || jsonb_build_object('language', v_warning.language);
        v_alerts.delivery_ids := null;
    elsif v_alerts.delivery_ids is null then
        v_answer := '{"result": "unknown"}';
    elsif not v_alerts.is_open then
        v_answer := '{"result": "ended"}';
    elsif v_alerts.is_yes and v_alerts.walkers = 1 then
        select jsonb_build_object('result', case when bool_or(core.acknowledge(d.alert_id, d.contact_id, 'sms')) then 'acknowledged' else 'ended' end)
        into v_answer
        from core.alert_deliveries as d
        where d.delivery_id = any(v_alerts.delivery_ids);
    else
        v_answer := jsonb_build_object('result', case when v_alerts.walkers > 1 then 'which' else 'not_understood' end);
        perform core.append_alert_event(
            d.alert_id, case v_answer ->> 'result' when 'which' then 'asked_which' else 'not_understood' end, d.delivery_id,
            jsonb_build_object('contact_id', d.contact_id, 'provider', p_provider)
        )
        from core.alert_deliveries as d
        where d.delivery_id = any(v_alerts.delivery_ids);
        -- The sender may have an open alert of her own, whose contacts these words could be meant for.
        perform core.append_alert_event(a.alert_id, 'replied', null, jsonb_build_object('message', left(p_text, 1000), 'pressed_at', p_at))
        from core.users as u
        inner join core.alerts as a using (user_id)
        where u.phone = any(core.sender_numbers(p_from)) and a.ended_at is null and not a.is_drill and btrim(p_text) <> '';
    end if;
    update core.taken_replies as r set answer = v_answer - '{link,template}'::text [], delivery_ids = v_alerts.delivery_ids
    where r.provider = p_provider and r.reply_id = p_reply_id;
    -- A phone that replies automatically would answer each of our answers, without end and at our cost.
    if v_answer ->> 'result' not in ('acknowledged', 'checked_in', 'sos_raised', 'sos_alone') and (
        select count(*) > 5 from core.taken_replies as r
        where r.taken_at > now() - interval '1 hour' and r.checksum = v_checksum
            and r.answer ->> 'result' = v_answer ->> 'result' and r.delivery_ids is not distinct from v_alerts.delivery_ids
    ) then
        return null;
    end if;
    return core.charge_answer(p_from, core.reply_answer(v_answer, v_alerts.delivery_ids));
end
$$;

comment on function core.note_reply(text, text, text, text, text, timestamptz) is
'Processes an SMS that the number p_from (E.164) sent to our number p_to, and returns our answer, or null if none should be sent. core.withdraw_by_reply handles words such as STOP, and core.answer_walker the answer to a warning. A contact''s yes acknowledges the alerts of one walker, and we ask if it could mean several. p_at is given only for an SMS that was found later by polling the provider, and is the time when it arrived. A known p_reply_id changes nothing: a repeated callback gets the same answer, and a poll gets none. A contact''s text is not stored, unless she has an open alert of her own.';
grant execute on function core.note_reply(text, text, text, text, text, timestamptz) to saferoute_tasks;
