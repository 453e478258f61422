create or replace function core.has_reached_nobody(p_user_id uuid, p_patience interval default '1 minute')
returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select (bool_and(m.is_lost) or bool_and(m.is_lost) filter (where d.news >= a.call_news)) is true
        from core.shown_open_alerts as o
        inner join core.alerts as a on o.alert_id = a.alert_id
        inner join core.alert_deliveries as d on a.alert_id = d.alert_id
        -- As in core.shown_alert_deliveries, a contact who was changed during the alert could reveal the duress code.
        inner join core.contacts as c
            on d.contact_id = c.contact_id and (c.invited_at <= a.raised_at or not a.holds_contacts)
        cross join lateral (
            select a.state = 'active' and case d.state
                when 'queued' then d.due_at < now() - p_patience
                -- A voicemail takes a call, and an inbox takes its entry even if the app is closed.
                when 'sent' then d.error is not null or d.channel = 'live' and d.due_at < now() - p_patience
                else d.state in ('failed', 'cancelled')
            end as is_lost
        ) as m
        where o.user_id = p_user_id and not o.is_drill and c.state = 'accepted'
    );
end
$$;

comment on function core.has_reached_nobody(uuid, interval) is
'Returns whether every message of a walker''s visible alerts, or every one since her newest call, has failed or has '
'been waiting for longer than p_patience. Only her present contacts count.';
grant execute on function core.has_reached_nobody(uuid, interval) to saferoute_api, saferoute_tasks;
