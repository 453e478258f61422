create or replace function core.queue_deliveries(p_alert core.alerts) returns core.inbox_entries[]
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
-- Planning takes longer than running. A plan that was made while the tables were empty must also serve a crowd.
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    v_now constant timestamptz := clock_timestamp();
    v_added core.alert_deliveries[];
    v_review_at timestamptz;
begin
    with owed as (
        select
            o.*, u.delivery_id as kept_id,
            coalesce(o.not_before <= v_now, true) as is_due,
            row_number() over (partition by o.channel order by o.not_before nulls first, r.priority, o.address) + (
                select count(*) from core.alert_deliveries as d
                where d.alert_id = p_alert.alert_id and d.channel = o.channel and d.sent_at is not null
            ) as turn
        from core.owed_deliveries(p_alert) as o
        left join core.alert_recipients as r on r.alert_id = p_alert.alert_id and o.contact_id = r.contact_id
        left join lateral (
            select d.delivery_id from core.alert_deliveries as d
            where d.alert_id = p_alert.alert_id and d.contact_id = o.contact_id and d.address_digest = o.address_digest
                and core.is_sendable(p_alert, d) and coalesce(d.claimed_until <= now(), true)
                -- A retry may find its earlier attempt at the provider, so it cannot carry newer news.
                and (d.kind, d.tier) = (o.kind, o.tier) and (d.attempts = 0 or d.news = p_alert.news)
            order by d.next_attempt_at
            limit 1
        ) as u on true
    ),
    cancelled as (
        update core.alert_deliveries as d set state = 'cancelled', claimed_until = null
        where d.alert_id = p_alert.alert_id and d.state = 'queued' and coalesce(d.claimed_until <= now(), true)
            and not exists (select from owed as o where o.kept_id = d.delivery_id)
        returning d.contact_id, d.address_digest, d.kind, d.due_at
    ),
    kept as (
        update core.alert_deliveries as d set reason = o.reason, turn = o.turn
        from owed as o
        where d.alert_id = p_alert.alert_id and d.delivery_id = o.kept_id and (d.reason, d.turn) <> (o.reason, o.turn)
    ),

    added as (
        insert into core.alert_deliveries as d (
            delivery_id, alert_id, user_id, contact_id, recipient_id, from_name, language, channel, address,
            endpoint_id, address_digest, kind, tier, first_news, news, next_attempt_at, state, attempts, sent_at,
            reason, turn, due_at
        )
        select
            core.uuid_v7(), p_alert.alert_id, p_alert.user_id, o.contact_id, o.recipient_id, o.from_name, o.language,
            o.channel, o.address, o.endpoint_id, o.address_digest, o.kind, o.tier, o.first_news, p_alert.news, v_now,
            -- An inbox gets its entry in this transaction.
            case o.channel when 'live' then 'sent' else 'queued' end, (o.channel = 'live')::integer,
            case o.channel when 'live' then v_now end, o.reason, o.turn,
            least(v_now, (
                select min(c.due_at) from cancelled as c
                where (c.contact_id, c.address_digest, c.kind) = (o.contact_id, o.address_digest, o.kind)
            ))
        from owed as o
        where o.kept_id is null and o.is_due
        returning d as delivery
    )
    select array(select a.delivery from added as a), (select min(o.not_before) from owed as o where not o.is_due)
    into v_added, v_review_at;
    if v_review_at is not null then
        perform core.schedule_review(p_alert.alert_id, v_review_at);
    end if;
    return core.announce_deliveries(p_alert, v_added);
end
$$;

comment on function core.queue_deliveries(core.alerts) is
'Makes an alert''s unsent messages agree with core.owed_deliveries, so that each address has at most one. This is the '
'only function that inserts deliveries, and calling it again changes nothing. The caller must have locked the walker. '
'Returns the entries to pass to core.add_inbox_entries.';
grant execute on function core.queue_deliveries(core.alerts) to saferoute_api, saferoute_tasks;
