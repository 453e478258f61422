create or replace function core.delivery_keys(p_alert core.alerts, p_delivery core.alert_deliveries) returns jsonb
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_delivery.channel in ('sms', 'voice', 'email') then
        return '{}';
    elsif p_delivery.endpoint_id is not null then
        return (
            select jsonb_strip_nulls(jsonb_build_object(
                'p256dh', e.p256dh, 'auth', e.auth, 'secret', e.secret, 'takes_data', nullif(e.takes_data, false)::text
            ))
            from core.notification_endpoints as e
            where e.user_id = p_delivery.recipient_id and e.url = p_delivery.address
        );
    end if;
    return jsonb_strip_nulls(jsonb_build_object('chat', core.messenger_address(p_delivery), 'button', case
        when p_alert.ended_at is null and p_delivery.kind not in ('acknowledged', 'call_cancelled', 'contact_wrote')
            then core.message_template('help_button', p_delivery.channel, p_delivery.language) ->> 'body'
    end));
end
$$;

comment on function core.delivery_keys(core.alerts, core.alert_deliveries) is
'Returns what a delivery''s channel needs beside the text: the keys of a browser or webhook, or a chat and its '
'button.';
grant execute on function core.delivery_keys(core.alerts, core.alert_deliveries) to saferoute_tasks;
