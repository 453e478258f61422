create or replace function core.alert_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select
        'undelivered_alerts', case when g.is_open then 'red' else 'yellow' end,
        format(
            'Messages about %s were given up: %s.',
            case when g.is_open then 'alerts that go on' else 'alerts that are over, or about drills,' end, count(*)
        ),
        'See why with `saferoute alerts dead-letters`. ' || case
            when g.is_open then 'Once that is mended, run `saferoute alerts replay --all --yes`.'
            else 'Mend the cause, if it is ours.'
        end
    from ops.dead_letters as d
    cross join lateral (select d.alert_state in ('active', 'acknowledged') and not d.is_drill) as g (is_open)
    where g.is_open or d.last_due_at > now() - (select core.threshold_time('dead_letter_yellow_s'))
    group by g.is_open
    union all
    select c.* from core.backlog_concerns() as c
    union all
    -- A walker without contacts causes this on a healthy platform, so only failing messages are red.
    select
        'undelivered_alerts', case when bool_or(u.has_messages) then 'red' else 'yellow' end,
        format(
            'Open alerts of the last hour have reached no contact: %s. %s', count(*),
            case
                when bool_or(exists (
                    select from core.alert_deliveries as d where d.alert_id = u.alert_id and d.error is not null
                )) then 'Their messages fail.'
                when bool_or(u.has_messages) then 'Their messages still wait.'
                else 'Their walkers have no contacts.'
            end
        ),
        'See `saferoute alerts list`.'
    from core.unreached() as u
    having count(*) > 0
    union all
    select
        'undelivered_alerts',
        case when r.alerts >= core.threshold('overdue_receipts_red_alerts') then 'red' else 'yellow' end,
        format(
            'Unanswered alerts whose SMS have had no receipt for two minutes: %s. '
            'The phones are off, or the SMS wait at the provider.', r.alerts
        ),
        'Check its rate in ops.senders.'
    from core.overdue_receipts() as r (alerts)
    where r.alerts > 0
    union all
    select
        'undelivered_alerts', case when s.used_today >= s.per_day then 'red' else 'yellow' end,
        format(
            '%s (%s) has used %s of its daily cap of %s, so %s wait.', s.provider, s.channel, s.used_today, s.per_day,
            case
                when s.used_today >= s.per_day then 'the repeats of unanswered alarms, and all less urgent messages,'
                else 'codes, invitations and arrival notices'
            end
        ),
        'Have the provider raise the cap, and then change per_day in ops.senders.'
    from ops.senders as s
    where s.used_today + 1 > s.per_day * (1 - s.alert_share)
    union all
    select
        'unanswered',
        case when min(a.raised_at) < now() - core.threshold_time('unanswered_red_s') then 'red' else 'yellow' end,
        format(
            'Open alerts that no contact has answered: %s, the first for %s.',
            count(*), core.format_duration(now() - min(a.raised_at))
        ),
        'Run `saferoute alerts list`, and check that their messages were delivered. '
        'If you know that a walker is safe, run `saferoute alerts resolve ALERT_ID`.'
    from core.alerts as a
    where coalesce(a.ended_at, 'infinity') = 'infinity' and a.state = 'active' and not a.is_drill
    having count(*) > 0;
end
$$;

comment on function core.alert_concerns() is
'Lists the alerts that reach nobody or that nobody answers, for ops.verdict.';
