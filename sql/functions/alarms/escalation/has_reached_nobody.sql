create or replace function core.has_reached_nobody(p_user_id uuid, p_patience interval default '1 minute')
returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
-- Planning takes longer than running. A plan that was made while the tables were empty must also serve a crowd.
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set jit = 'off'
as $$
declare
    v_alert_id uuid;
    v_lost record;
    v_all_lost boolean;
    v_newest_lost boolean;
begin
    -- Every step of every alert asks this, so stop at the first alert that settles it.
    for v_alert_id in
        select o.alert_id from core.shown_open_alerts as o
        where o.user_id = p_user_id and not o.is_drill
        order by o.raised_at desc
    loop
        select bool_and(m.is_lost) as every, bool_and(m.is_lost) filter (where d.news >= a.call_news) as newest
        into v_lost
        from core.alerts as a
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
        where a.alert_id = v_alert_id and c.user_id = p_user_id and c.state = 'accepted';
        continue when v_lost.every is null;
        if not v_lost.newest then
            return false;
        end if;
        v_all_lost := v_lost.every and v_all_lost is not false;
        v_newest_lost := v_lost.newest or v_newest_lost;
    end loop;
    return (v_all_lost or v_newest_lost) is true;
end
$$;

comment on function core.has_reached_nobody(uuid, interval) is
'Returns whether every message of a walker''s visible alerts, or every one since her newest call, has failed or has '
'been waiting for longer than p_patience. Only her present contacts count.';
grant execute on function core.has_reached_nobody(uuid, interval) to saferoute_api, saferoute_tasks;
