create or replace function core.hold_contacts(p_user_id uuid, p_code text) returns uuid[]
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_settings core.alert_settings;
    v_digest bytea;
    v_alert core.alerts;
    v_follows uuid [] := '{}';
begin
    -- Take the same lock as core.raise_alert, so that an alert is raised entirely before or entirely after this change.
    perform core.lock_alerts_of(p_user_id);
    select s.* into v_settings from core.alert_settings as s where s.user_id = p_user_id;
    if v_settings.code_salt is not null and p_code is not null then
        v_digest := core.alert_code_digest(v_settings.code_salt, p_code);
    end if;
    for v_alert in
        select a.* from core.alerts as a
        where a.user_id = p_user_id and a.ended_at is null and not a.is_drill
        order by a.alert_id
        for update
    loop
        if v_settings.code_salt is null or v_digest = v_settings.cancel_code_digest and v_alert.wrong_codes < 5 then
            if v_alert.holds_contacts then
                v_follows := v_follows || v_alert.alert_id;
            end if;
            continue;
        end if;
        if not v_alert.holds_contacts then
            perform core.copy_contacts(array[v_alert.alert_id], p_user_id, null);
        end if;
        -- A wrong cancel code counts towards the alert's limit of five, as it does when somebody tries to cancel the
        -- alert.
        update core.alerts as a set
            holds_contacts = true,
            wrong_codes = least(5, a.wrong_codes + (
                v_digest is not null and v_digest is distinct from v_settings.duress_code_digest
            )::integer)
        where a.alert_id = v_alert.alert_id;
    end loop;
    return v_follows;
end
$$;
comment on function core.hold_contacts(uuid, text) is
'Stops an attacker who holds the phone from removing the contacts of an open alert. Call it before each change to a walker''s contacts. If the walker has a cancel code and p_code does not match it, each open alert takes a snapshot of the current contacts and keeps using that snapshot. If the change is authorised, the function returns the ids of the alerts that already have a snapshot. Pass those ids to core.copy_contacts after the change, so that their snapshots are updated too.';
revoke all on function core.hold_contacts(uuid, text) from public;
grant execute on function core.hold_contacts(uuid, text) to saferoute_api;
