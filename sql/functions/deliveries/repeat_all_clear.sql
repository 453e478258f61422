create or replace function core.repeat_all_clear(p_lost core.alert_deliveries) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_delivery_id uuid;
begin
    insert into core.alert_deliveries (
        delivery_id, alert_id, user_id, contact_id, recipient_id, kind, channel, address, address_digest, language,
        tier, due_at, next_attempt_at, endpoint_id, from_name
    )
    select
        core.uuid_v7(), d.alert_id, d.user_id, d.contact_id, d.recipient_id, 'resolved', d.channel, d.address, d.address_digest, d.language,
        1, clock_timestamp(), clock_timestamp(), d.endpoint_id, d.from_name
    from core.alert_deliveries as d
    inner join core.alerts as a using (alert_id)
    where d.alert_id = p_lost.alert_id and d.contact_id = p_lost.contact_id and d.address_digest = p_lost.address_digest
        and p_lost.kind in ('alert', 'duress', 'updated') and a.ended_by_role = 'contact'
        and (d.kind = 'resolved' and d.attempts > 0 or d.contact_id = a.ended_by)
        and core.news_sent_to(d.alert_id, d.contact_id) < a.call_news
    on conflict do nothing
    returning delivery_id into v_delivery_id;
    if found then
        perform core.enqueue_task('alarm', 'deliver', jsonb_build_array(v_delivery_id));
    end if;
end
$$;

comment on function core.repeat_all_clear(core.alert_deliveries) is
'Sends a contact''s all-clear once more if the call for help before it turns out to be lost. This time it says that she had called. The contact who closed the alert without knowing of that call gets the call itself.';
grant execute on function core.repeat_all_clear(core.alert_deliveries) to saferoute_tasks;
