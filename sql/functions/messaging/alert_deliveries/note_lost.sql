create or replace function core.note_lost(
    p_delivery core.alert_deliveries, p_is_blocked boolean, p_error text, p_retry_after_s float8,
    p_is_account_problem boolean
) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert constant core.alerts := core.lock_alert(p_delivery.alert_id);
    v_error constant text := left(concat_ws(': ', 'not delivered by the provider', p_error), 200);
    v_waited constant interval := clock_timestamp() - p_delivery.due_at;
    v_others text[];
    v_wait interval;
begin
    delete from core.send_slots as s where s.message_id = p_delivery.delivery_id;
    -- A contact whose text was lost has answered an earlier one, and must still get this one.
    if p_delivery.state not in ('sent', 'acknowledged')
        or p_delivery.state = 'acknowledged' and (p_delivery.channel = 'voice' or p_delivery.delivered_at is not null)
    then
        return;
    end if;
    update core.delivery_providers as p set
        outcome = case when p_retry_after_s is null then 'refused' else 'deferred' end, receipt_due_at = null
    where p.delivery_id = p_delivery.delivery_id and p.provider = p_delivery.provider;
    v_others := array(
        select p.outcome from core.delivery_providers as p
        where p.delivery_id = p_delivery.delivery_id and p.outcome not in ('accepted', 'refused')
    );
    if 'untried' = any(v_others) and not p_is_blocked then
        v_wait := '0';
    elsif p_is_account_problem then
        select core.account_retry_delay(p, v_waited, p_retry_after_s) into v_wait
        from core.delivery_policies as p
        where p.channel = p_delivery.channel;
    elsif (p_retry_after_s is not null or v_others <> '{}') and not p_is_blocked then
        -- Each of these attempts is paid for, so they become rare. A backlog or a late report does not count.
        select greatest(
            make_interval(secs => p_retry_after_s),
            -- Wait for a quarter of the time for which we have been trying.
            least(coalesce(max(e.at) - min(e.at), '0') / 4, '30 minutes')
        ) into v_wait
        from core.alert_events as e
        where e.alert_id = p_delivery.alert_id and e.delivery_id = p_delivery.delivery_id and e.event = 'sent';
    elsif not p_is_blocked then
        perform tasks.note_dead_address(p_delivery.delivery_id);
    end if;
    -- After a final error, the end of an alert is still owed: for an hour by SMS, and twice more on other channels.
    if v_alert.ended_at is not null and (p_delivery.kind <> v_alert.state or v_waited > '1 day') then
        v_wait := null;
    end if;
    -- The claim is cleared, so that a repeated tasks.note_sent cannot mark the delivery as sent again.
    update core.alert_deliveries as d set
        state = case when v_wait is null then 'failed' else 'queued' end, is_dead = v_wait is null, error = v_error,
        next_attempt_at = coalesce(clock_timestamp() + v_wait, d.next_attempt_at),
        attempts = case
            when v_wait is null then d.attempts
            else least(d.attempts - p_is_account_problem::integer, p.attempts - 1)
        end,
        claim_id = null, claimed_until = null, sent_at = null, acknowledged_at = null
    from core.delivery_policies as p
    where d.delivery_id = p_delivery.delivery_id and p.channel = d.channel;
    perform core.wake_for_delivery(p_delivery, v_wait) where v_wait is not null;
    -- An answer without a count was taken to cover this message.
    update core.alert_recipients as r set
        answered_news = least(r.answered_news, core.news_sent_to(r.alert_id, r.contact_id))
    where r.alert_id = p_delivery.alert_id and r.contact_id = p_delivery.contact_id
        and r.answered_news >= p_delivery.first_news;
    perform core.schedule_review(p_delivery.alert_id, clock_timestamp());
    perform core.append_alert_event(p_delivery.alert_id, 'failed', p_delivery.delivery_id, jsonb_build_object(
        'channel', p_delivery.channel, 'provider', p_delivery.provider, 'error', v_error, 'final', v_wait is null
    ));
end
$$;

comment on function core.note_lost(core.alert_deliveries, boolean, text, float8, boolean) is
'Records that a provider has lost a message that it had accepted. The message goes to the next provider, unless the '
'recipient has blocked us. If p_retry_after_s is given, the cause is temporary: the message is retried while its '
'alert is open, or for a day if it tells the end.';
grant execute on function core.note_lost(core.alert_deliveries, boolean, text, float8, boolean) to saferoute_tasks;
