create or replace function ops.concerns() returns table (concern text, title text, state text, says text[], manual text)
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
set jit = off
as $$
begin
    perform core.require_operator();
    return query
    with problems (concern, severity, sentence) as (
        select 'undelivered_alerts', 2, format('Messages about alerts that go on were given up: %s.', count(*))
        from ops.dead_letters as d
        where d.alert_state in ('active', 'acknowledged') and not d.is_drill
        having count(*) > 0
        union all
        select 'undelivered_alerts', 2, format(
            'Messages about alerts have been waiting for more than a minute: %s, the first for %s.',
            count(*), core.format_duration(clock_timestamp() - min(d.next_attempt_at)))
        from core.sendable_deliveries as d
        where d.next_attempt_at < clock_timestamp() - interval '1 minute'
        having count(*) > 0
        union all
        select 'undelivered_alerts', 1, format('Messages about alerts that are over, or about drills, were given up: %s.', count(*))
        from ops.dead_letters as d
        where d.alert_state not in ('active', 'acknowledged') or d.is_drill
        having count(*) > 0
        union all
        -- This is only yellow, because a walker without contacts causes it on a healthy platform.
        select 'undelivered_alerts', 1, format(
            'Open alerts of the last hour have reached no contact: %s. Their messages fail, or the walker has no contacts.', u.alerts)
        from core.unreached_alerts() as u (alerts)
        where u.alerts > 0
        union all
        select 'undelivered_alerts', case when r.alerts >= 3 then 2 else 1 end, format(
            'Unanswered alerts whose SMS have had no receipt for two minutes: %s. The phones are off, or the SMS wait '
            'at the provider. Check its rate in ops.senders.', r.alerts)
        from core.overdue_receipts() as r (alerts)
        where r.alerts > 0
        union all
        select 'undelivered_alerts', case when s.used_today >= s.per_day then 2 else 1 end, format(
            '%s (%s) has used %s of its daily cap of %s, so %s wait.', s.provider, s.channel, s.used_today, s.per_day,
            case when s.used_today >= s.per_day then 'the repeats of unanswered alarms, and all less urgent messages,'
                else 'codes, invitations and arrival notices' end)
        from ops.senders as s
        where s.used_today + 1 > s.per_day * (1 - s.alert_share)
        union all
        select 'workers', 2, o.problem
        from core.overdue_work() as o
        where o.problem is not null
        union all
        select 'self_test', 2, p.sentence
        from core.self_test_problem(clock_timestamp()) as p (sentence)
        where p.sentence is not null
        union all
        select
            'workers', case when q.key = 'alarm' then 2 else 1 end,
            format('Nobody takes tasks from the queue %s: %s wait, the first for %s.',
                q.key, q.value ->> 'tasks', core.format_duration(make_interval(secs => (q.value ->> 'oldest_s')::float8)))
        from json_each(core.queue_state() -> 'queues') as q
        -- Report the bulk queue only after a task has waited two hours, because a worker may need an hour for the
        -- nightly reports and AI texts.
        where (q.value ->> 'oldest_s')::float8 > case q.key when 'alarm' then 10 when 'default' then 120 else 7200 end
        union all
        select 'replicas', case r.state when 'red' then 2 else 1 end, format('%s: %s', r.name, p.sentence)
        from ops.replication_health as r cross join unnest(r.problems) as p (sentence)
        where r.state <> 'green'
        union all
        select 'replicas', 1, 'No server follows the primary: if its disk is lost, so is all since the last backup.'
        where not exists (select from ops.replication_health)
        union all
        select 'vacuum', case h.state when 'red' then 2 else 1 end, h.says
        from ops.vacuum_holders() as h
        union all
        select 'partitions', case h.state when 'red' then 2 else 1 end, format('%s: %s', c.relname, p.sentence)
        from ops.partition_health as h
        inner join pg_catalog.pg_class as c on c.oid = h.parent
        cross join unnest(h.problems) as p (sentence)
        union all
        select
            'services', case o.state when 'down' then 2 else 1 end,
            format('%s has failed since %s UTC: %s', o.service, to_char(o.failing_since at time zone 'UTC', 'YYYY-MM-DD HH24:MI'), o.error)
        from ops.outbound_health as o
        where o.state in ('down', 'failing')
        union all
        select
            'spending', case when b.spent >= b.budget then 2 else 1 end,
            format('%s (%s): %s of %s for a period of %s are spent.', initcap(b.kind), b.subject, round(b.spent, 2), b.budget, b.period)
        from core.budgets() as b
        where b.budget > 0 and b.spent >= 0.8 * b.budget
        union all
        select 'spending', 1, format(
            'Accounts with more than %s alerts in 24 hours: %s. The most, %s, are of %s. Their repeated messages wait.',
            min(f.usual), count(*), max(f.alerts), (array_agg(f.user_id order by f.alerts desc))[1])
        from (
            select a.user_id, s.usual_alerts_a_day as usual, count(*) as alerts
            from core.alerts as a cross join core.site as s
            where a.raised_at > now() - interval '1 day' and not a.is_drill and a.user_id is not null
                and coalesce(a.ended_at, 'infinity') > now() - interval '1 day'
            group by a.user_id, s.usual_alerts_a_day
            having count(*) > s.usual_alerts_a_day
        ) as f
        having count(*) > 0
        union all
        select 'incidents', 1, format('Reported incidents have been waiting for more than a day: %s.', count(*))
        from core.incident_reports as r
        where r.state = 'waiting' and r.reported_at < now() - interval '1 day'
        having count(*) > 0
        union all
        select 'feeds', 1, format('%s, %s from %s: %s', f.city, f.content, f.url, f.problem)
        from ops.feeds as f
        where f.problem is not null
        union all
        select 'feeds', 1, format('The map of %s was imported over a year ago, on %s. Import a newer one.', c.name, c.imported_at::date)
        from core.cities as c
        where c.imported_at < now() - interval '1 year'
        union all
        select 'crime_data', 1, case
            when d.until is null then format('%s has no crime data, so the risk of its walks is unknown.', c.name)
            else format('The crime data of %s end on %s, and its walks say so. Import newer ones.',
                c.name, to_char(d.until at time zone c.time_zone - interval '1 s', 'YYYY-MM-DD'))
        end
        from core.cities as c
        cross join lateral upper(core.city_data_period(c.city_id)) as d (until)
        where core.crime_data_age(c.city_id, d.until) is distinct from 'recent'
    )

    select
        k.concern, k.title,
        case max(p.severity) when 2 then 'red' when 1 then 'yellow' else 'green' end,
        coalesce(array_agg(p.sentence order by p.severity desc, p.sentence) filter (where p.sentence is not null), '{}'),
        k.manual
    from (values
        (1, 'undelivered_alerts', 'Alerts that reach nobody', 'how-to/look-after-alerts'),
        (2, 'workers', 'Workers', 'how-to/run-workers'),
        (3, 'replicas', 'Replicas', 'how-to/look-after-replicas'),
        (4, 'partitions', 'Partitions of the next days', 'how-to/keep-partitions-healthy'),
        (5, 'services', 'Services outside', 'how-to/look-after-alerts'),
        (6, 'spending', 'Spending', 'how-to/look-after-spending'),
        (7, 'incidents', 'Reported incidents', 'how-to/moderate-reports'),
        (8, 'feeds', 'Feeds and maps', 'how-to/add-a-city'),
        (9, 'self_test', 'Self-test of the alarm', 'how-to/watch-the-alarm'),
        (10, 'vacuum', 'Vacuum', 'how-to/tune-the-servers'),
        (11, 'crime_data', 'Crime data', 'how-to/import-crimes')
    ) as k (place, concern, title, manual)
    left join problems as p on p.concern = k.concern
    group by k.place, k.concern, k.title, k.manual
    order by coalesce(max(p.severity), 0) desc, k.place;
end
$$;

comment on function ops.concerns() is
'List the operator''s health checks, worst first. The field "state" is red (people are in danger, or will be within days), yellow (needs attention) or green. The field "says" describes the problems, and "manual" names the page that explains what to do. Call this function on the primary.';
grant execute on function ops.concerns() to operator, saferoute_api, saferoute_tasks;
