create or replace function core.message_advice(
    p_alert core.alerts, p_delivery core.alert_deliveries, p_told_until timestamptz, p_has_other_alarm boolean
) returns jsonb
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_is_alarm constant boolean := p_delivery.kind in ('alert', 'updated', 'duress');
    v_tells_words constant boolean := core.tells_words(p_delivery.kind);
    v_advice text;
    v_quotes jsonb;
    v_sentence text;
    v_may_close boolean;
begin
    if core.is_unsettled(p_alert.ended_at, p_alert.provisional_until) or p_has_other_alarm then
        v_advice := ops.contact_advice(p_alert, p_delivery.contact_id);
    end if;
    -- A contact's all-clear may be wrong, so it still warns against a call that could give her away.
    if p_alert.ended_at is not null and not (v_tells_words or p_has_other_alarm) and v_advice <> 'do_not_call' then
        v_advice := null;
    end if;
    if p_delivery.channel <> 'voice' and (v_tells_words or v_is_alarm or p_alert.ended_by_role = 'contact') then
        v_quotes := core.quoted_words(p_alert, p_delivery, p_told_until);
    end if;
    v_sentence := core.advice_sentence(v_advice, p_delivery.channel, v_quotes @> '[{"is_walker": true}]');
    if v_advice = 'call' and v_is_alarm then
        v_sentence := 'call_walker';
        -- A statement locks every table that it names. The conditions are nested so that an SOS waits for no watch.
        if p_alert.cause <> 'sos' then
            if core.is_in_outage(p_alert.user_id, p_alert.raised_at)
                and core.news_since(p_alert.alert_id, p_alert.raised_at, false) <@ '{watch}'
            then
                v_sentence := 'call_walker_in_outage';
            end if;
        end if;
    elsif p_delivery.kind = 'reminder' then
        v_may_close := core.may_close_by_reply(p_alert, p_delivery.contact_id, p_alert.news);
    end if;
    return jsonb_strip_nulls(jsonb_build_object(
        'advice', v_advice, 'sentence', v_sentence, 'quotes', v_quotes,
        'has_notice', v_is_alarm or p_has_other_alarm, 'closes_by_link', not v_may_close
    ));
end
$$;

comment on function core.message_advice(core.alerts, core.alert_deliveries, timestamptz, boolean) is
'Returns what a message about an alert says beside its template, on every channel: ops.contact_advice with its '
'sentence, the words that it quotes, whether an SMS says that we are no emergency service, and whether only the link '
'can close the alert. p_told_until is from core.channel_history.';
grant execute on function core.message_advice(core.alerts, core.alert_deliveries, timestamptz, boolean)
to saferoute_tasks;
