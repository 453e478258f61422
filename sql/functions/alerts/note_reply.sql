create or replace function core.note_reply(
    p_provider text, p_from text, p_text text, p_to text default null, p_reply_id text default null,
    p_at timestamptz default null
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_delivery core.alert_deliveries;
    v_answer json;
begin
    if p_reply_id is not null then
        insert into core.taken_replies (provider, reply_id) values (p_provider, p_reply_id) on conflict do nothing;
        if not found and p_at is not null then
            return null;
        end if;
    end if;
    if core.withdraw_by_reply(p_from, p_text, p_to) then
        return null;
    end if;
    select d.* into v_delivery
    from core.alert_deliveries as d
    inner join core.alerts as a on d.alert_id = a.alert_id
    where d.address = any(core.sender_numbers(p_from))
        and d.channel in ('sms', 'voice') and d.kind in ('alert', 'duress', 'updated') and d.attempts > 0
        and d.queued_at > now() - interval '30 days'
        and core.has_consent(d.alert_id, d.contact_id, null, d.address, true)
        -- Ignore deliveries that became due after the reply was sent, because the reply cannot refer to them. Compare
        -- whole seconds, because providers report no fractions.
        and date_trunc('second', d.due_at) <= coalesce(p_at, 'infinity')
    -- One number may be a contact of several walkers. Prefer open alerts, then unacknowledged ones, then the most
    -- recent message.
    order by a.ended_at is null desc, a.state = 'acknowledged', coalesce(d.sent_at, d.queued_at) desc
    limit 1;
    -- The sender may be both a contact in an alert and a walker who was asked to check in. Treat the reply as a
    -- check-in if the request to check in is the newest unanswered message to that number.
    v_answer := core.check_in_by_reply(p_from, p_text, p_at, (
        select coalesce(v_delivery.sent_at, v_delivery.queued_at)
        from core.alerts as a
        where a.alert_id = v_delivery.alert_id and a.state = 'active'
    ), exists (select from core.alerts as a where a.alert_id = v_delivery.alert_id and a.ended_at is null));
    if v_answer is not null then
        return v_answer;
    elsif v_delivery.delivery_id is null then
        return json_build_object('result', 'unknown');
    end if;
    if not core.reply_agrees(p_text, false) then
        perform core.append_alert_event(v_delivery.alert_id, 'not_understood', v_delivery.delivery_id, jsonb_build_object(
            'contact_id', v_delivery.contact_id, 'provider', p_provider
        ));
        return core.answered(v_delivery, 'not_understood');
    end if;
    return core.answered(
        v_delivery,
        case when core.acknowledge(v_delivery.alert_id, v_delivery.contact_id, 'sms') then 'acknowledged' else 'ended' end
    );
end
$$;

comment on function core.note_reply(text, text, text, text, text, timestamptz) is
'Processes an SMS that the number p_from (E.164) sent to our number p_to. Opt-out words such as STOP are handled by core.withdraw_by_reply. A reply that means yes (core.reply_agrees) acknowledges the open alert that the contact was last notified of, or counts as a walker''s check-in (core.check_in_by_reply). The result is acknowledged, ended, not_understood or unknown. It is unknown if nothing was sent to that number in 30 days, or if the number is no longer an accepted contact. Returns null if no response should be sent. p_at is given only for an SMS that was found later by polling the provider, and is the time when it arrived. Such an SMS is ignored if p_reply_id was already processed, and never affects alerts raised after p_at. The text is not stored.';
revoke all on function core.note_reply(text, text, text, text, text, timestamptz) from public;
grant execute on function core.note_reply(text, text, text, text, text, timestamptz) to saferoute_tasks;
