create or replace function core.has_reached_nobody(p_user_id uuid, p_patience interval default '1 minute')
returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select bool_and(a.state = 'active' and case d.state
            when 'queued' then d.due_at < now() - p_patience
            -- An inbox takes its entry even if the app is closed, and a voicemail takes a call.
            when 'sent' then d.error is not null or d.channel = 'live' and d.due_at < now() - p_patience
            else d.state in ('failed', 'cancelled')
        end) is true
        from core.shown_open_alerts as a
        inner join core.alert_deliveries as d on a.alert_id = d.alert_id
        where a.user_id = p_user_id and not a.is_drill
    );
end
$$;

comment on function core.has_reached_nobody(uuid, interval) is
'Returns whether every message of the alerts that a walker sees as open has failed, or has been waiting for longer '
'than p_patience.';
grant execute on function core.has_reached_nobody(uuid, interval) to saferoute_api, saferoute_tasks;
