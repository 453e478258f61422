create or replace view core.delivery_reasons as
select
    r.reason,
    r.urgency,
    r.label
from (
    values
    -- The address has not been told of her newest call for help, or of her duress code.
    ('call', 3, 'calls for help'),
    ('alarm', 3, 'alarms of watches'), -- It has had nothing about this alert, which a watch has raised.
    ('news', 3, 'news of alerts'), -- It lacks some bad news.
    ('restart', 3, 'news of alerts'), -- The escalation has begun again, because nobody is helping any more.
    ('end', 4, 'ends of alerts'),
    ('repeat', 5, 'repeats of alerts'),
    ('helper', 5, 'news of helpers'), -- Somebody is helping, or a helper is asked for news.
    ('drill', 6, 'drills')
) as r (reason, urgency, label);
comment on view core.delivery_reasons is 'Why a delivery can be owed, and the urgency in core.backlog that follows.';
grant select on core.delivery_reasons to saferoute_tasks;

create or replace view core.message_kinds as
select
    k.kind,
    k.urgency,
    k.label
from (
    values
    ('unheard_call', 0, 'notices to walkers'), -- Her SOS has reached nobody, so she must look for other help.
    ('warning', 2, 'warnings to walkers'),
    ('own_alarm', 3, 'notices to walkers'), -- Her watch has raised an alert, or that alert has reached nobody.
    ('news', 3, 'news of walks'),
    ('end', 4, 'notices to walkers'),
    ('thanks', 5, 'thanks to helpers'),
    ('code', 6, 'codes'),
    ('other', 6, 'invitations, arrivals and other notices')
) as k (kind, urgency, label);
comment on view core.message_kinds is 'The results of core.message_kind, and the urgency in core.backlog that follows.';
grant select on core.message_kinds to saferoute_tasks;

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
        when d.reason = 'call' and a.state <> 'acknowledged' then 0
        when d.reason = 'alarm' and not (e.is_known or e.was_tried or a.state = 'acknowledged') then 1
        else w.urgency
    end as urgency,
    e.was_tried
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
    k.kind = 'code' as is_code,
    m.parts,
    k.urgency,
    k.kind = 'unheard_call' as was_tried
from core.outbound_messages as m
inner join core.message_kinds as k on m.kind = k.kind
where
    -- Without coalesce, the planner could read an index of all queued messages to find one of them.
    coalesce(m.status in ('queued', 'claimed'), false)
    and clock_timestamp() between m.next_attempt_at and m.not_after
    and coalesce(m.claimed_until <= clock_timestamp(), true)
    and not core.is_outdated_notice(m) and core.why_withheld(m) is null;
comment on view core.backlog is 'Every message that is due and unclaimed, with its urgency.';
comment on column core.backlog.urgency is
'0: a call for help. 1: the first word about a walker of whom nobody knows yet. 2: a warning to a walker. 3: other '
'first words, bad news, restarts, and her notice of an alarm. 4: the end of an alert. 5: a repeat, or '
'news about a helper. 6: everything else.';
comment on column core.backlog.turns is 'How many messages its alert has had on this channel.';
comment on column core.backlog.was_tried is 'Whether it follows a failure. Other calls for help then go first.';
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
