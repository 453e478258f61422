create or replace function core.has_consent(
    p_alert_id uuid, p_contact_id uuid, p_account_id uuid, p_address text, p_is_sending boolean default false
) returns boolean
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_user_id uuid;
    v_uses_recipients boolean;
    v_has_consent boolean;
begin
    select a.user_id, core.is_unsettled(a.ended_at, a.provisional_until) or a.holds_contacts and p_is_sending
    into v_user_id, v_uses_recipients
    from core.alerts as a
    where a.alert_id = p_alert_id;
    perform set_config('request.reads_contacts', 'on', true);
    v_has_consent := exists (
        select
        from (
            select c.contact_id, c.state, c.contact_user_id, c.address
            from core.contacts as c
            where not v_uses_recipients and c.user_id = v_user_id
            union all
            select h.contact_id, h.state, h.contact_user_id, h.address
            from core.alert_recipients as h
            where v_uses_recipients and h.alert_id = p_alert_id
        ) as c
        where c.state = 'accepted' and c.contact_id = coalesce(p_contact_id, c.contact_id)
            -- Match the account or address as well as the id, because a contact keeps its id when its address changes,
            -- and the new address may belong to another person.
            and (c.contact_user_id = p_account_id or c.address = p_address)
    );
    perform set_config('request.reads_contacts', '', true);
    return v_has_consent;
end
$$;
comment on function core.has_consent(uuid, uuid, uuid, text, boolean) is
'Returns whether the person with this account or address is currently an accepted contact of the alert''s walker. This function alone decides which contacts may see or change an alert. A null p_contact_id matches any contact. A contact who was removed but is still in the alert''s snapshot of contacts (core.alert_recipients) counts as accepted until the alert is settled. If p_is_sending is true, such a contact counts as accepted even after that, so that they can answer the all-clear.';
grant execute on function core.has_consent(uuid, uuid, uuid, text, boolean) to saferoute_api, saferoute_tasks, saferoute_live;
