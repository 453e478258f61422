create or replace function core.told_alert(p_user_id uuid, p_alert_id uuid) returns core.alerts
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert core.alerts;
    v_alert_id uuid;
begin
    -- The row-level security policies expose only the rows for the id in the setting request.alert_id. p_alert_id may
    -- be an alias (the id of an SOS call that was merged into another alert), so the setting is set twice: first to
    -- p_alert_id, to look up the alias, and then to the alert's real id, to read the alert.
    perform set_config('request.alert_link', '', true);
    perform set_config('request.alert_id', coalesce(p_alert_id::text, ''), true);
    select i.alert_id into v_alert_id
    from (
        select n.alert_id, case when n.user_id = p_user_id then 1 else 3 end as place
        from core.alert_aliases as n
        where n.alias_id = p_alert_id
        union all
        select p_alert_id, 2
    ) as i
    where exists (select from core.inbox_entries as e where e.alert_id = i.alert_id and e.user_id = p_user_id)
    order by i.place
    limit 1;
    perform set_config('request.alert_id', coalesce(v_alert_id::text, ''), true);
    select a.* into v_alert from core.alerts as a where a.alert_id = v_alert_id;
    if not found or v_alert.user_id is distinct from p_user_id and core.told_contact_id(v_alert_id, p_user_id) is null then
        perform core.fail('SR090', format('alert %s', coalesce(p_alert_id::text, 'null')));
    end if;
    return v_alert;
end
$$;
comment on function core.told_alert(uuid, uuid) is
'Returns the alert with this id, or the alert into which the SOS call with this id was merged. The user must have raised it, or have been notified of it in the app and still be an accepted contact. The row-level security policies then let the user read the alert until the transaction ends. Raises SR090 for any other user, whether or not the alert exists.';
revoke all on function core.told_alert(uuid, uuid) from public;
grant execute on function core.told_alert(uuid, uuid) to saferoute_api;
