create or replace function core.owed_at(p_alert core.alerts, p_kind text) returns timestamptz
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if p_kind in ('tier', 'duress') then
        return p_alert.due_at + (select min(s.after) from core.alert_steps(p_alert) as s where s.tier > p_alert.tier);
    elsif p_kind = 'repeat' then
        return core.next_repeat_at(p_alert);
    elsif p_kind = 'updated' then
        -- Texts are rendered when they are sent, so a first tier that is still due will have the new information.
        return case when p_alert.tier > p_alert.tier_offset or p_alert.state = 'acknowledged' then greatest(clock_timestamp(), interval '1 minute' + (
            select max(d.due_at) from core.alert_deliveries as d
            where d.alert_id = p_alert.alert_id and d.state <> 'cancelled' and d.due_at <= clock_timestamp()
                and d.channel in (select k.channel from core.channels as k where k.takes_news)
        ), (
            -- A tier that is about to go out carries the news.
            select o.due_at from core.owed_messages as o
            where o.alert_id = p_alert.alert_id and o.kind = 'tier' and o.due_at <= clock_timestamp() + interval '3 seconds'
        )) end;
    end if;
    return clock_timestamp()
        + (select case when p_alert.is_drill then k.after_in_drill else k.after end from core.owed_kinds as k where k.kind = p_kind);
end
$$;

comment on function core.owed_at(core.alerts, text) is
'Returns when a row of core.owed_messages that the alert begins to owe now is due, or null if the alert does not owe it.';
grant execute on function core.owed_at(core.alerts, text) to saferoute_api, saferoute_tasks;
