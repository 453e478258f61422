create or replace function core.unreached() returns table (alert_id uuid, has_messages boolean)
language sql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select a.alert_id, d.messages > 0
from core.alerts as a
cross join lateral (
    select
        count(*) filter (where d.channel <> 'live') as messages,
        -- An inbox entry (channel live) is marked as sent even if the contact's app is closed.
        bool_or(d.state in ('delivered', 'read', 'acknowledged') or (d.state = 'sent' and d.channel <> 'live'))
        as is_reached
    from core.alert_deliveries as d
    where d.alert_id = a.alert_id and d.contact_id is not null
) as d
where coalesce(a.ended_at, 'infinity') = 'infinity' and a.state = 'active' and not a.is_drill
    -- An unreached alert that stayed open for days would otherwise hide new failures.
    and a.due_at between now() - interval '1 hour' and now() - (select core.threshold_time('unreached_red_s'))
    and d.is_reached is not true
$$;

comment on function core.unreached() is
'Lists the real alerts of the last hour of which no provider has accepted a message, and no app has received one.';
grant execute on function core.unreached() to saferoute_tasks;
