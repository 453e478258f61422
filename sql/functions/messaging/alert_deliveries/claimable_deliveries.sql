create or replace function core.claimable_deliveries(p_alert core.alerts)
returns table (
    delivery core.alert_deliveries, known_news integer, told_tier smallint, answered_news integer,
    words_told_until timestamptz, has_consent boolean, most_attempts smallint, may_wait boolean
)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
-- Planning takes longer than running. A plan that was made while the tables were empty must also serve a crowd.
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
begin
    return query
    select
        d as delivery, h.known_news, h.told_tier, r.answered_news, h.words_told_until,
        r.state = 'accepted' and (r.address = d.address or r.contact_user_id = d.recipient_id) as has_consent,
        (select p.attempts from core.delivery_policies as p where p.channel = d.channel) as most_attempts,
        exists (select from core.senders as s where s.is_limited)
            or exists (select from core.outbound_services as o where o.opened_at is not null) as may_wait
    from core.alert_deliveries as d
    left join core.alert_recipients as r on d.alert_id = r.alert_id and d.contact_id = r.contact_id
    cross join core.channel_history(p_alert, d.contact_id, d.address_digest) as h
    where d.alert_id = p_alert.alert_id and core.is_sendable(p_alert, d)
        -- Without coalesce, the planner would choose the index of all queued deliveries.
        and coalesce(d.next_attempt_at <= clock_timestamp(), false)
        and coalesce(d.claimed_until <= clock_timestamp(), true)
    order by d.language, r.priority;
end
$$;

comment on function core.claimable_deliveries(core.alerts) is
'Returns an alert''s due and unclaimed deliveries, by language, with what core.claim_deliveries must know of each. '
'may_wait says whether any sender has a limit or an open circuit breaker.';
grant execute on function core.claimable_deliveries(core.alerts) to saferoute_tasks;
