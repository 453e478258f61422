create or replace view core.delivery_reasons as
select
    r.reason,
    r.urgency
from (
    values
    ('call', 3), -- The address has not been told of her newest call for help, or of her duress code.
    ('alarm', 3), -- It has had nothing about this alert, which a watch has raised.
    ('news', 3), -- It lacks some bad news.
    ('restart', 3), -- The escalation has begun again, because nobody is helping any more.
    ('end', 4),
    ('repeat', 5),
    ('helper', 5), -- Somebody is helping, or a helper is asked for news.
    ('drill', 6)
) as r (reason, urgency);
comment on view core.delivery_reasons is 'Why a delivery can be owed, and the urgency in core.backlog that follows.';
grant select on core.delivery_reasons to saferoute_tasks;

create or replace view core.backlog with (security_invoker = true) as
select
    d.delivery_id as message_id,
    'deliver' as task,
    'alarm' as queue,
    d.user_id,
    d.channel,
    d.address,
    case when e.was_tried then d.next_attempt_at else d.due_at end as due_at,
    e.turns,
    r.priority,
    false as is_code,
    -- The text is made later. core.settle_slot corrects this estimate.
    case d.channel when 'sms' then 2 else 1 end as parts,
    case
        when d.reason = 'call' and not (e.was_tried or a.state = 'acknowledged') then 0
        when d.reason = 'alarm' and not (e.is_known or e.was_tried or a.state = 'acknowledged') then 1
        else w.urgency
    end as urgency
from core.sendable_deliveries as d
inner join core.alerts as a on d.alert_id = a.alert_id
inner join core.delivery_reasons as w on d.reason = w.reason
left join core.alert_recipients as r on d.alert_id = r.alert_id and d.contact_id = r.contact_id
cross join
    lateral (
        select
            count(*) filter (where o.attempts > 0 or s.message_id is not null) as turns,
            bool_or(o.sent_at is not null or s.message_id is not null) as is_known,
            -- An address that keeps failing must not keep the first place for ever.
            bool_or(
                o.contact_id = d.contact_id and (o.claim_id is not null or o.provider is not null)
                and (d.reason <> 'call' or o.news = a.news)
            ) as was_tried
        from core.alert_deliveries as o
        left join core.send_slots as s on o.delivery_id = s.message_id
        where o.alert_id = d.alert_id and o.channel = d.channel
    ) as e
where coalesce(d.claimed_until <= clock_timestamp(), true)
union all
select
    m.message_id,
    'send_message' as task,
    core.message_queue(m.parameters) as queue,
    m.user_id,
    m.channel,
    m.address,
    m.next_attempt_at as due_at,
    0 as turns,
    null as priority,
    m.template in ('sign_up', 'reset_password', 'verify') as is_code,
    m.parts,
    case
        when m.parameters #>> '{event,type}' = 'watch' or m.template = 'nobody_reached' then 2
        when m.template = 'ended_without_code' then 3
        when m.parameters #>> '{event,type}' in ('alert', 'sos_received') then 4
        when m.template = 'reply_acknowledged' then 5
        else 6
    end as urgency
from core.outbound_messages as m
where
    m.status in ('queued', 'claimed') and clock_timestamp() between m.next_attempt_at and m.not_after
    and coalesce(m.claimed_until <= clock_timestamp(), true)
    and not core.is_outdated_notice(m);
comment on view core.backlog is 'Every message that is due and unclaimed, with its urgency.';
comment on column core.backlog.urgency is
'0: a call for help. 1: the first word about a walker of whom nobody knows yet. 2: a warning to a walker. 3: other '
'first words, bad news and restarts. 4: the end of an alert. 5: a repeat, or news about a helper. '
'6: everything else.';
comment on column core.backlog.turns is 'How many messages its alert has had on this channel.';
grant select on core.backlog to saferoute_tasks;

create or replace view ops.senders as
select
    s.channel,
    s.provider,
    s.per_second,
    s.calls_at_once,
    s.per_day,
    s.alert_share,
    s.prefixes <> '{}' as is_in_use,
    (
        select coalesce(sum(u.parts), 0) from core.sender_usage as u
        where u.channel = s.channel and u.provider = s.provider and u.hour_at > now() - interval '25 hours'
    ) as used_today
from core.senders as s;
comment on view ops.senders is 'The providers of SMS, calls and e-mail. Operators state their limits here.';
comment on column ops.senders.provider is 'twilio, smtp, or a name in SAFEROUTE_PROVIDERS_FILE.';
comment on column ops.senders.per_second is 'The SMS parts, calls or e-mails that it sends a second; null if unknown.';
comment on column ops.senders.calls_at_once is 'How many calls may be in progress; null for no limit.';
comment on column ops.senders.per_day is 'The daily cap, in the unit of per_second; null for none.';
comment on column ops.senders.alert_share is 'The share of per_day, 0 to 1, that is kept for alerts and warnings.';
comment on column ops.senders.is_in_use is 'Whether the workers have this provider.';
comment on column ops.senders.used_today is 'What it has sent in the last 24 to 25 hours, while it had a limit.';
grant select, insert, update, delete on ops.senders to operator;
