create or replace function core.backlog_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    with kinds as (
        select
            s.channel, s.provider, l.label, count(*) as messages, min(l.urgency) as urgency, min(l.due_at) as since,
            bool_or(l.is_alert) as has_alerts,
            -- Different workers send these, so each kind has its own finding.
            case when s.provider is null then l.urgency = 6 and not l.is_alert end as is_default_queue
        from core.late_messages() as l
        left join core.senders as s on l.channel = s.channel and l.provider = s.provider
        group by s.channel, s.provider, l.label, is_default_queue
    ),

    causes as (
        select
            k.channel, k.provider, k.is_default_queue, bool_or(k.has_alerts) as has_alerts,
            format(
                '%s. The first has waited for %s.',
                string_agg(format('%s (%s)', k.label, k.messages), ', ' order by k.urgency, k.label),
                core.format_duration(clock_timestamp() - min(k.since))
            ) as waiting
        from kinds as k
        group by k.channel, k.provider, k.is_default_queue
    )

    select
        case when c.has_alerts then 'undelivered_alerts' when s.provider is null then 'workers' else 'messages' end,
        case when c.has_alerts then 'red' else 'yellow' end,
        case
            when s.provider is null then 'Messages are late: '
            else format(
                'Messages wait for the sender %s (%s), which is limited to %s: ', s.provider, s.channel,
                concat_ws(
                    ' and ', 'a rate of ' || s.per_second || ' a second', s.calls_at_once || ' calls at once',
                    s.per_day || ' a day'
                )
            )
        end || c.waiting,
        case
            when s.provider is not null then
                'Calls for help go first. Have the provider raise its limits, and then change them in ops.senders.'
            when core.lock_advice() is not null then core.lock_advice()
            when c.is_default_queue then 'Check worker-default and the providers, with `saferoute check`.'
            else 'Check that worker-alarm runs, with `saferoute status`.'
        end
    from causes as c
    left join core.senders as s on c.channel = s.channel and c.provider = s.provider;
end
$$;

comment on function core.backlog_concerns() is
'Lists the messages that are late, by what they wait for: a sender''s limits, or the workers.';
