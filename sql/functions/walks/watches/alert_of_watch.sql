create or replace function core.alert_of_watch(
    p_watch core.watches,
    out alert_id uuid,
    out ended_at timestamptz,
    out ended_by_role text
)
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    select a.alert_id, a.ended_at, a.ended_by_role into alert_id, ended_at, ended_by_role
    from core.shown_alerts as a
    where a.alert_id = coalesce(
        (select n.alert_id from core.alert_aliases as n where n.alias_id = p_watch.alert_id and n.user_id = p_watch.user_id), p_watch.alert_id
    );
end
$$;

comment on function core.alert_of_watch(core.watches) is
'Returns the alert that a watch''s last alarm has raised or joined, as the walker sees it.';
grant execute on function core.alert_of_watch(core.watches) to saferoute_api, saferoute_tasks;
