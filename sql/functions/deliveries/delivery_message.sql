create or replace function core.delivery_message(p_delivery core.alert_deliveries) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert core.alerts;
    v_endpoint core.notification_endpoints;
    v_link text := core.make_alert_link(p_delivery);
    v_chat constant text := core.messenger_address(p_delivery);
    v_warned core.alert_deliveries;
    v_city core.cities;
    v_point core.journey_points;
    v_place text;
    v_is_only_start boolean;
    v_destination geometry;
    v_template text;
    v_earlier record;
    v_texts text [];
    v_ended jsonb;
    v_called_at timestamptz;
    v_received_at timestamptz;
begin
    select a.* into strict v_alert from core.alerts as a where a.alert_id = p_delivery.alert_id;
    select e.* into v_endpoint from core.notification_endpoints as e where e.endpoint_id = p_delivery.endpoint_id;
    -- During the first minute of an SOS, use the position of the call, so that contacts are notified without delay.
    v_point := core.alert_point(v_alert, v_alert.cause <> 'sos' or v_alert.raised_at <= now() - interval '1 minute');
    v_is_only_start := core.is_only_start(v_alert, v_point);
    v_alert.geom := v_point.geom;
    v_alert.position_at := v_point.recorded_at;
    v_alert.accuracy_m := v_point.accuracy_m;
    v_city := core.place_at(v_alert.geom);
    v_alert.time_zone := coalesce(v_city.time_zone, v_alert.time_zone);
    v_ended := core.who_ended(v_alert, p_delivery.contact_id);
    v_place := core.place_in_words(v_city, v_alert.geom, v_alert.accuracy_m, p_delivery.language);
    if v_alert.ended_at is not null and p_delivery.address is not null then
        select d.* into v_warned from core.alert_deliveries as d
        where d.delivery_id = (select o.delivery_id from ops.other_open_alarm(v_alert.alert_id, p_delivery.contact_id, p_delivery.address) as o);
        if found then
            v_link := core.make_alert_link(v_warned);
            perform core.copy_alert_messages(v_alert.alert_id, v_warned.alert_id)
            where v_alert.ended_by_role = 'contact' and core.news_sent_to(v_alert.alert_id, p_delivery.contact_id) < v_alert.news;
        end if;
    end if;
    if v_is_only_start or v_alert.ended_at is null and v_alert.position_at < now() - interval '5 minutes' then
        v_destination := st_point((v_alert.kept_facts #>> '{walk,destination,0}')::float8, (v_alert.kept_facts #>> '{walk,destination,1}')::float8, 4326);
    end if;
    select max(d.news) as news, bool_or(d.kind = 'alert' and d.tier > v_alert.tier_offset) as is_repeat into v_earlier
    from core.alert_deliveries as d
    where p_delivery.kind in ('alert', 'updated') and d.alert_id = p_delivery.alert_id and d.contact_id = p_delivery.contact_id
        and d.address_digest = p_delivery.address_digest and d.kind in ('alert', 'updated') and d.state <> 'cancelled' and d.due_at < p_delivery.due_at;
    if v_earlier.news < v_alert.news then
        select array_agg(e.content ->> 'message' order by e.number desc) into v_texts from core.alert_events as e
        where e.alert_id = v_alert.alert_id and e.event = 'replied' and (e.content ->> 'news')::integer > v_earlier.news;
    end if;
    v_template := case when v_alert.is_drill then 'drill_' else '' end || case
        when v_warned.alert_id is not null then case
            when (select a.is_duress from core.alerts as a where a.alert_id = v_warned.alert_id) then 'no_all_clear' else 'other_alarm_open'
        end
        when p_delivery.kind = 'resolved' and v_ended ->> 'ended_by' = 'contact'
            and core.news_sent_to(v_alert.alert_id, p_delivery.contact_id) < v_alert.call_news then case
            when p_delivery.contact_id = v_alert.ended_by and p_delivery.tier > 0 then 'called_again' else 'resolved_after_call'
        end
        when p_delivery.kind = 'resolved' and v_ended ->> 'ended_by_name' is not null then 'resolved_by_name'
        when p_delivery.kind = 'resolved' and v_ended ->> 'ended_by' = 'contact' then 'resolved_by_contact'
        when p_delivery.kind = 'resolved' and v_ended ->> 'ended_by' = 'operator' then 'resolved_by_operator'
        -- Every tier of a duress alert repeats the warning. One that the walker never saw may have begun with the end of a walk.
        when p_delivery.kind = 'duress' and v_alert.shown_ended_at = '-infinity'
            and exists (select from core.journeys as j where j.journey_id = v_alert.journey_id and j.ended_at is not null) then 'duress_walk'
        when p_delivery.kind not in ('alert', 'updated') then p_delivery.kind
        -- A message leads with the gravest news that its channel has not carried yet.
        when v_earlier.news < v_alert.call_news then 'called_again'
        when v_earlier.news + cardinality(v_texts) = v_alert.news then 'wrote'
        when v_earlier.news < v_alert.news then 'alert_' || coalesce(v_alert.concern, v_alert.cause)
        -- A watch's alarm only suspects that she needs help.
        when v_earlier.is_repeat then case v_alert.cause when 'sos' then 'escalated' else 'escalated_concern' end
        when v_alert.headline in ('no_news', 'helper_left') or v_alert.headline = 'called_again' and v_alert.cause = 'sos' then v_alert.headline
        else 'alert_' || v_alert.cause
    end;
    -- A statement locks every table that it names. The conditions are nested so that an SOS does not wait for core.watches.
    if v_template = 'alert_deviation' then
        if exists (select from core.watches as w where w.journey_id = v_alert.journey_id and w.is_riding) then
            v_template := 'alert_wrong_way';
        end if;
    end if;
    if v_template = 'called_again' then
        v_called_at := v_alert.last_called_at;
        v_received_at := v_alert.last_called_at;
    else
        v_called_at := core.called_at(v_alert);
        v_received_at := v_alert.raised_at;
    end if;
    return json_build_object(
        'delivery_id', p_delivery.delivery_id,
        'claim_id', p_delivery.claim_id,
        'channel', p_delivery.channel,
        'address', coalesce(v_chat, p_delivery.address),
        'language', p_delivery.language,
        'kind', p_delivery.kind,
        'template', v_template,
        'text', core.message_text(
            v_template, p_delivery.channel, p_delivery.language, p_delivery.address,
            -- A drill names no number, so that nobody calls the police.
            case when not v_alert.is_drill then (core.local_facts(v_alert.geom, v_alert.time_zone)).emergency_number end
        ),
        'parameters', json_build_object(
            'from_name', coalesce(p_delivery.from_name, 'Safe Route'),
            'raised_at', v_called_at,
            'received_at', case when core.is_late(v_called_at, v_received_at) then v_received_at end,
            'place', (core.city_facts(v_city)).display_name,
            'place_in_words', v_place,
            'time_zone', v_alert.time_zone,
            'lon', st_x(v_alert.geom),
            'lat', st_y(v_alert.geom),
            'accuracy_m', core.poor_accuracy(v_alert.accuracy_m),
            'position_at', case when v_is_only_start or core.is_late(v_alert.position_at, v_received_at) then v_alert.position_at end,
            'only_start', v_is_only_start,
            'destination', case
                when v_destination is not null then core.place_in_words(core.place_at(v_destination), v_destination, null, p_delivery.language)
            end,
            'battery_pct', case when v_point.battery_pct <= 15 then v_point.battery_pct end,
            'ended_by', v_ended -> 'ended_by_name',
            'note', case v_template when 'wrote' then v_texts[1] else v_alert.message end,
            'link', v_link
        ),
        'idempotency_key', p_delivery.delivery_id,
        'attempts', p_delivery.attempts,
        'tier', p_delivery.tier,
        'traceparent', v_alert.traceparent,
        'waited_s', greatest(0, extract(epoch from now() - greatest(p_delivery.queued_at, p_delivery.due_at, p_delivery.next_attempt_at))),
        -- Pass the digests of this delivery's links. Before a retry, the worker looks for these links among the
        -- provider's messages, to see whether an earlier attempt got through. The wording alone is not enough, because
        -- another alert may have the same text.
        'links', (
            select json_agg(encode(l.digest, 'hex')) from core.alert_links as l where l.delivery_id = p_delivery.delivery_id
        ),
        'provider', p_delivery.provider,
        'provider_id', p_delivery.provider_id,
        -- When the worker looks for an earlier attempt at the provider, it ignores messages from before this time,
        -- because an earlier escalation step may have sent the same text.
        'queued_at', greatest(p_delivery.queued_at, p_delivery.due_at),
        'keys', json_strip_nulls(json_build_object(
            'p256dh', v_endpoint.p256dh, 'auth', v_endpoint.auth, 'secret', v_endpoint.secret,
            'button', case
                when v_chat is not null and v_alert.ended_at is null and p_delivery.kind <> 'acknowledged'
                    then core.message_template('help_button', p_delivery.channel, p_delivery.language) ->> 'body'
            end
        )),
        'event', json_build_object(
            'type', 'alert', 'alert_id', v_alert.alert_id,
            'event', case p_delivery.kind when 'alert' then 'raised' else p_delivery.kind end,
            'drill', v_alert.is_drill, 'cause', v_alert.cause, 'raised_at', core.called_at(v_alert),
            'received_at', v_alert.raised_at, 'lon', st_x(v_alert.geom), 'lat', st_y(v_alert.geom),
            'position_at', v_alert.position_at, 'place', v_place, 'time_zone', v_alert.time_zone, 'message', v_alert.message,
            'accuracy_m', v_alert.accuracy_m, 'only_start', v_is_only_start, 'from_name', p_delivery.from_name, 'link', v_link,
            'ended_by', v_ended -> 'ended_by', 'ended_by_name', v_ended -> 'ended_by_name',
            'journey_id', case when v_alert.ended_at is null then v_alert.journey_id end
        )
    );
end
$$;

comment on function core.delivery_message(core.alert_deliveries) is
'Returns everything that a worker needs to send a claimed delivery: the address, the template, its parameters and the event payload. It also creates the link for the message.';
grant execute on function core.delivery_message(core.alert_deliveries) to saferoute_tasks;
