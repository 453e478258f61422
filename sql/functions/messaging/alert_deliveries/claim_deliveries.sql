create or replace function core.claim_deliveries(p_delivery_id uuid, p_lease interval, p_with_others boolean)
returns json[]
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert core.alerts;
    v_due record;
    v_delivery core.alert_deliveries;
    v_facts jsonb;
    v_wording jsonb;
    v_messages json[] := '{}';
begin
    v_alert := core.lock_alert((select d.alert_id from core.alert_deliveries as d where d.delivery_id = p_delivery_id));
    for v_due in select c.* from core.claimable_deliveries(v_alert) as c loop
        v_delivery := v_due.delivery;
        continue when not p_with_others and v_delivery.delivery_id <> p_delivery_id;
        if v_due.has_consent is not true or core.is_disconnected(v_delivery) or core.rings_hiding_walker(v_delivery)
            -- An open alarm passes her words on itself, and "the alarm was closed" would contradict it.
            or v_delivery.kind = 'wrote_after_end'
            and (ops.other_open_alarm(v_alert.alert_id, v_delivery.contact_id, v_delivery.address)).kind is not null
        then
            update core.alert_deliveries as d set state = 'cancelled', claimed_until = null
            where d.delivery_id = v_delivery.delivery_id;
            continue;
        end if;
        continue when core.postpone_delivery(v_delivery, v_due.may_wait);
        update core.alert_deliveries as d set
            attempts = d.attempts + 1, claim_id = gen_random_uuid(), claimed_until = clock_timestamp() + p_lease,
            first_news = v_due.known_news + 1, news = case d.attempts when 0 then v_alert.news else d.news end
        where d.delivery_id = v_delivery.delivery_id and coalesce(d.claimed_until <= clock_timestamp(), true)
        returning d.* into v_delivery;
        continue when not found; -- Its worker has just renewed the lease.
        if v_delivery.attempts > v_due.most_attempts then
            -- The worker was killed during each attempt, perhaps by this message.
            perform core.note_failed(v_delivery.claim_id, 'no attempt came to its end', null, true);
            continue;
        end if;
        -- The notice may have waited for this message, or somebody's words for the notice.
        if v_alert.notice is not null and v_delivery.attempts = 1 then
            perform core.schedule_review(v_alert.alert_id, clock_timestamp())
            where v_delivery.kind <> v_alert.notice
                or core.unheard_words(v_alert, v_delivery.contact_id, null) is not null;
        end if;
        if v_facts ->> 'language' is distinct from v_delivery.language then
            v_facts := core.message_facts(v_alert, v_delivery.language);
        end if;
        v_wording := case
            when v_alert.ended_at is null then core.alarm_wording(v_alert, v_delivery, v_due.told_tier)
            else core.end_wording(v_alert, v_delivery, greatest(v_due.known_news, v_due.answered_news))
        end;
        v_messages := v_messages || core.delivery_message(
            v_alert, v_delivery,
            v_facts || v_wording || core.message_advice(v_alert, v_delivery, v_due.words_told_until, v_wording ? 'link')
        );
    end loop;
    return v_messages;
end
$$;

comment on function core.claim_deliveries(uuid, interval, boolean) is
'Claims a due delivery for p_lease, and with p_with_others all due deliveries of its alert. Returns their messages, '
'each with the claim_id under which the worker reports the result. It leaves out a delivery that another worker '
'holds, that must wait, or whose recipient is gone.';
grant execute on function core.claim_deliveries(uuid, interval, boolean) to saferoute_tasks;
