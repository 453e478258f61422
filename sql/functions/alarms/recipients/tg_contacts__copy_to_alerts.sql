create or replace function ops.tg_contacts__copy_to_alerts() returns trigger
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_contact constant core.contacts := coalesce(new, old);
begin
    perform core.copy_contacts(array_agg(a.alert_id), v_contact.user_id, v_contact.contact_id)
    from core.alerts as a
    where a.user_id = v_contact.user_id and not a.holds_contacts and (
        core.is_unsettled(a.ended_at, a.provisional_until) or exists (
            select from core.alert_recipients as r where r.alert_id = a.alert_id and r.contact_id = v_contact.contact_id
        )
    );
    return null;
end
$$;

comment on function ops.tg_contacts__copy_to_alerts() is
'Applies a change of a contact to the walker''s alerts, unless they hold their contacts. It is SECURITY DEFINER '
'because the caller may be that contact, who cannot read the alerts.';
