create or replace function core.silencing_alerts(p_user_id uuid) returns setof core.alerts
language sql stable parallel safe security invoker
as $$
select a.*
from core.alerts as a
where
    a.user_id = p_user_id and a.is_silent and not a.is_duress and (
        core.is_unsettled(a.ended_at, a.provisional_until)
        -- A later alert has replaced this one. Her arrival may end that alert, but does not answer a call for help.
        or a.ended_by_role = 'contact' and a.ended_at > now() - core.provisional_period()
    )
$$;

comment on function core.silencing_alerts(uuid) is
'Returns a walker''s silent alerts that are open, or that a contact has just closed and she has not confirmed. The '
'function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.silencing_alerts(uuid) to saferoute_api, saferoute_tasks;
