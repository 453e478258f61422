create or replace function core.delivery_message(p_alert core.alerts, p_delivery core.alert_deliveries, p_facts jsonb)
returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_template constant text := case when p_alert.is_drill then 'drill_' else '' end || (p_facts ->> 'template');
    v_link constant text := coalesce(p_facts ->> 'link', core.make_alert_link(p_delivery));
    v_received_at constant timestamptz := p_facts ->> 'received_at';
    v_queued_at constant timestamptz := greatest(p_delivery.queued_at, p_delivery.due_at);
    v_keys constant jsonb := core.delivery_keys(p_alert, p_delivery);
    v_links json;
begin
    -- Before a retry, the worker looks for these links among the provider's messages since v_queued_at. The wording
    -- alone would not do, because another alert may have the same text.
    if p_delivery.attempts > 1 then
        select json_agg(encode(l.digest, 'hex')) into v_links
        from core.alert_links as l
        where l.delivery_id = p_delivery.delivery_id;
    end if;
    return json_build_object(
        'delivery_id', p_delivery.delivery_id, 'idempotency_key', p_delivery.delivery_id,
        'claim_id', p_delivery.claim_id, 'attempts', p_delivery.attempts, 'links', v_links,
        'provider', p_delivery.provider, 'provider_id', p_delivery.provider_id,
        'channel', p_delivery.channel, 'address', coalesce(v_keys ->> 'chat', p_delivery.address),
        'keys', v_keys - 'chat', 'language', p_delivery.language, 'kind', p_delivery.kind, 'tier', p_delivery.tier,
        'traceparent', p_alert.traceparent, 'queued_at', v_queued_at, 'is_call', p_delivery.reason = 'call',
        'waited_s', greatest(0, extract(epoch from now() - greatest(v_queued_at, p_delivery.next_attempt_at))),
        'template', v_template,
        'text', core.message_text(
            v_template || case when p_facts -> 'closes_by_link' = 'true' then '_by_link' else '' end,
            p_delivery.channel, p_delivery.language, p_delivery.address, p_facts ->> 'emergency_number',
            p_advice => p_facts ->> 'sentence', p_has_notice => p_facts -> 'has_notice' = 'true',
            p_has_quotes => p_facts ? 'quotes'
        ),
        'parameters', json_build_object(
            'from_name', coalesce(p_delivery.from_name, core.service_name()),
            'link', v_link, 'note', p_facts -> 'note',
            'note_at', case
                when p_facts ->> 'note' = p_alert.message and core.is_late((p_facts ->> 'note_at')::timestamptz, now())
                    then p_facts -> 'note_at'
            end,
            -- The worker fills the placeholder from the texts.
            'quotes', '', 'quoted_texts', p_facts -> 'quotes',
            'raised_at', p_facts -> 'raised_at', 'time_zone', p_facts -> 'time_zone',
            'received_at',
            case when core.is_late((p_facts ->> 'raised_at')::timestamptz, v_received_at) then v_received_at end,
            'place', p_facts -> 'city', 'place_in_words', p_facts -> 'place', 'destination', p_facts -> 'destination',
            'lon', p_facts -> 'lon', 'lat', p_facts -> 'lat', 'only_start', p_facts -> 'only_start',
            'accuracy_m', core.poor_accuracy((p_facts ->> 'accuracy_m')::real),
            'position_at', case
                when p_facts -> 'only_start' = 'true'
                    or core.is_late((p_facts ->> 'position_at')::timestamptz, v_received_at)
                    then p_facts -> 'position_at'
            end,
            'battery_pct', p_facts -> 'battery_pct', 'ended_by', p_facts -> 'ended_by_name'
        ),
        'event', json_build_object(
            'type', 'alert', 'alert_id', p_alert.alert_id, 'event', core.event_of_kind(p_delivery.kind),
            'drill', p_alert.is_drill, 'cause', p_alert.cause, 'raised_at', core.called_at(p_alert),
            'received_at', p_alert.raised_at, 'lon', p_facts -> 'lon', 'lat', p_facts -> 'lat',
            'position_at', p_facts -> 'position_at', 'place', p_facts -> 'place', 'time_zone', p_facts -> 'time_zone',
            'message', p_alert.message, 'message_at', p_facts -> 'note_at',
            'accuracy_m', p_facts -> 'accuracy_m', 'only_start', p_facts -> 'only_start',
            'from_name', p_delivery.from_name, 'link', v_link, 'advice', p_facts -> 'advice',
            'ended_by', p_facts -> 'ended_by', 'ended_by_name', p_facts -> 'ended_by_name',
            'journey_id', case when p_alert.ended_at is null then p_alert.journey_id end
        )
    );
end
$$;

comment on function core.delivery_message(core.alerts, core.alert_deliveries, jsonb) is
'Builds what a worker needs to send a claimed delivery, and creates its link. p_facts is core.message_facts, merged '
'with core.alarm_wording or core.end_wording, and with core.message_advice.';
grant execute on function core.delivery_message(core.alerts, core.alert_deliveries, jsonb) to saferoute_tasks;
