create or replace function core.unreached_alerts() returns integer
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select count(*)::integer
from core.alerts as a
where coalesce(a.ended_at, 'infinity') = 'infinity' and a.state = 'active' and not a.is_drill
    -- Allow 30 seconds for sending. Ignore alerts older than an hour, because an unreached alert that stayed open for
    -- days would keep the metric raised and hide new failures.
    and a.due_at between now() - interval '1 hour' and now() - interval '30 seconds'
    and not exists (
        select from core.alert_deliveries as d
        where d.alert_id = a.alert_id and d.contact_id is not null
            -- On the in-app channel (live), the state "sent" does not mean that the contact was reached, because an
            -- inbox entry is marked as sent even if the contact's app is closed.
            and (d.state in ('delivered', 'read', 'acknowledged') or (d.state = 'sent' and d.channel <> 'live'))
    )
$$;

comment on function core.unreached_alerts() is
'Counts the real alerts of the last hour that have been active for 30 seconds without reaching a contact. That means that no provider has accepted a message and no app has received one. Alerts of walkers without contacts count too.';
grant execute on function core.unreached_alerts() to saferoute_tasks;
