create or replace function core.visible_alert_id(p_user_id uuid, p_alert_id uuid, out alert_id uuid, out contact_id uuid)
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- The row-level security policies expose only the rows for the id in the setting request.alert_id. p_alert_id may
    -- be an alias, so the setting is set twice: first to look up the alias, and then to read the alert.
    perform set_config('request.alert_link', '', true);
    perform set_config('request.alert_id', coalesce(p_alert_id::text, ''), true);
    select i.alert_id into alert_id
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
    perform set_config('request.alert_id', coalesce(alert_id::text, ''), true);
    if not exists (select from core.shown_alerts as a where a.alert_id = visible_alert_id.alert_id and a.user_id = p_user_id) then
        select d.contact_id into contact_id
        from core.alert_deliveries as d
        where d.alert_id = visible_alert_id.alert_id and d.recipient_id = p_user_id and core.has_consent(d.alert_id, d.contact_id, p_user_id, null)
        order by d.queued_at
        limit 1;
        if not found then
            perform core.fail('SR090', format('alert %s', coalesce(p_alert_id::text, 'null')));
        end if;
    end if;
end
$$;

comment on function core.visible_alert_id(uuid, uuid) is
'Returns the id of this alert, or of the alert into which the SOS call with this id was merged. The user must have raised it, or have been notified of it in the app and still be an accepted contact. contact_id is null for the walker. The row-level security policies then let the user read the alert until the transaction ends. Raises SR090 for any other user, whether or not the alert exists.';
grant execute on function core.visible_alert_id(uuid, uuid) to saferoute_api;
