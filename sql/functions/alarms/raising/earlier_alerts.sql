create or replace function core.earlier_alerts(p_call core.alerts, p_is_hidden boolean) returns core.alerts[]
language plpgsql stable parallel safe security invoker
as $$
declare
    -- If SOS calls do not join (core.site.sos_joins_within), a walker can have any number of open alerts.
    c_most constant integer := 4;
    v_walk_began_at constant timestamptz := p_call.kept_facts #>> '{walk,started_at}';
begin
    return array(
        select n.alert
        from (
            select a as alert, a.raised_at
            from core.alerts as a
            where
                a.user_id = p_call.user_id and not a.is_drill and not p_call.is_drill
                -- An alert that she can see takes nothing from a hidden one, because that would reveal the hidden one.
                and (p_is_hidden or not a.is_duress)
                and (
                    core.is_unsettled(a.ended_at, a.provisional_until)
                    or a.ended_by_role = 'contact' and a.ended_at > v_walk_began_at
                )
            order by a.raised_at desc
            limit c_most
        ) as n
        order by n.raised_at
    );
end
$$;

comment on function core.earlier_alerts(core.alerts, boolean) is
'Returns the alerts that belong to the same emergency as a new one, oldest first. They are the walker''s unsettled '
'alerts, and those that a contact has closed during this walk, perhaps by mistake.';
grant execute on function core.earlier_alerts(core.alerts, boolean) to saferoute_api, saferoute_tasks;
