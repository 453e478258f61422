create or replace function core.opened_walker_id() returns uuid
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if current_setting('request.reads_contacts', true) is distinct from 'on' then
        return null;
    end if;
    return (select a.user_id from core.alerts as a where a.alert_id = (select core.opened_alert_id()));
end
$$;
comment on function core.opened_walker_id() is
'Returns the id of the walker who raised the alert of core.opened_alert_id, or null if there is no such alert. The result is also null except during a call of core.has_consent, core.who_ended or core.is_still_contact, so that only those functions can read that walker''s contacts.';
grant execute on function core.opened_walker_id() to saferoute_api;
