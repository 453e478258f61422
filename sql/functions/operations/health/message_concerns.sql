create or replace function core.message_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    with recent as (
        select
            m.channel, md5(m.address) as recipient, m.created_at as queued_at, m.error,
            m.status = 'failed' or (m.sent_at is null and m.error is not null) as has_failed
        from core.outbound_messages as m
        where m.created_at > now() - interval '1 hour' and (m.sent_at is not null or m.error is not null)
            and (m.error like 'withheld %') is not true
            and (m.attempts = 0 and m.error = 'it came too late') is not true
        union all
        select d.channel, encode(d.address_digest, 'hex'), d.queued_at, d.error, d.state = 'failed' or d.sent_at is null
        from core.alert_deliveries as d
        where d.queued_at > now() - interval '1 hour' and (d.sent_at is not null or d.error is not null)
            and d.channel <> 'live' and d.state <> 'cancelled'
    ),

    marked as (
        select r.*, r.queued_at > coalesce(
            max(r.queued_at) filter (where not r.has_failed) over (partition by r.channel), '-infinity'
        ) as is_after_last_success
        from recent as r
    ),

    channels as (
        select
            m.channel,
            format(
                '%s of %s messages by %s failed in the last hour, most recently with "%s"',
                count(*) filter (where m.has_failed), count(*), m.channel,
                (array_agg(m.error order by m.queued_at desc) filter (where m.has_failed))[1]
            ) as sentence,
            -- A webhook is a user's own server, so its failures say nothing about ours.
            m.channel <> 'webhook' and count(distinct m.recipient) filter (
                where m.is_after_last_success and m.error not in ('channel not configured', 'endpoint gone')
            ) >= core.threshold('channel_red_recipients') as is_broken
        from marked as m
        group by m.channel
        having bool_or(m.has_failed)
    )

    select
        'messages', case when c.is_broken then 'red' else 'yellow' end,
        c.sentence || case when c.is_broken then ', and none was sent since.' else '.' end,
        'Test its provider with `saferoute check`. A failure counts for an hour, even after a repair.'
    from channels as c
    union all
    select
        'messages', 'yellow',
        format('Messages by %s that expired in the last hour while they waited for a sender: %s.', m.channel, count(*)),
        'Have the provider raise its limits, and then change them in ops.senders.'
    from core.outbound_messages as m
    where m.created_at > now() - interval '1 hour' and m.attempts = 0 and m.error = 'it came too late'
    group by m.channel;
end
$$;

comment on function core.message_concerns() is
'Lists the channels whose messages failed or expired in the last hour, for ops.verdict.';
