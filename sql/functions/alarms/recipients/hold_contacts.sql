create or replace function core.hold_contacts(p_user_id uuid, p_always boolean default false) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_alert_ids uuid [];
begin
    perform core.lock_walker(p_user_id);
    with held as (
        update core.alerts as a set
            holds_contacts = true, shown_holds_contacts = exists (select from core.shown_open_alerts as o where o.alert_id = a.alert_id)
        where a.user_id = p_user_id and core.is_unsettled(a.ended_at, a.provisional_until)
            and not a.is_drill and not a.holds_contacts
            and (p_always or exists (select from core.alert_settings as s where s.user_id = p_user_id and s.code_salt is not null))
        returning a.alert_id
    )
    select array_agg(h.alert_id) into v_alert_ids from held as h;
    perform core.copy_contacts(v_alert_ids, p_user_id, null);
end
$$;

comment on function core.hold_contacts(uuid, boolean) is
'Stops an attacker who holds the phone from removing the contacts of an unsettled alert. Call it before each change to a walker''s contacts, and core.release_contact after the change. It locks the walker. If they have ever set a cancel code, or if p_always is true, the recipients of each such alert stop following the contacts.';
grant execute on function core.hold_contacts(uuid, boolean) to saferoute_api;
