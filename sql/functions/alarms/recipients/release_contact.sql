create or replace function core.release_contact(p_user_id uuid, p_contact_id uuid, p_code text) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_code constant text := core.try_code(p_user_id, p_code);
begin
    perform core.copy_contacts(
        array(
            select a.alert_id from core.alerts as a
            where a.user_id = p_user_id and core.is_unsettled(a.ended_at, a.provisional_until) and a.holds_contacts and (
                v_code = 'right'
                -- A hidden alert keeps the real contacts, so a visible one can behave as it would with the cancel code.
                -- Otherwise the answer of a contact who seems removed would give the duress code away.
                or v_code = 'duress' and not a.is_duress and exists (select from core.open_duress_alerts(p_user_id))
            )
        ),
        p_user_id, p_contact_id
    );
end
$$;

comment on function core.release_contact(uuid, uuid, text) is
'Applies the change of a contact, or of all contacts if p_contact_id is null, to the snapshots of unsettled alerts, if p_code is the real cancel code or none is needed. Call it after everything that can fail, so that a wrong code stays counted.';
grant execute on function core.release_contact(uuid, uuid, text) to saferoute_api;
