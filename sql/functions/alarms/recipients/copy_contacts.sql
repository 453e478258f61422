create or replace function core.copy_contacts(p_alert_ids uuid[], p_user_id uuid, p_contact_id uuid) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if coalesce(p_alert_ids, '{}') = '{}' then
        return;
    end if;
    -- A new address may belong to another person, who has given no answer.
    delete from core.alert_recipients as r
    where r.alert_id = any(p_alert_ids) and r.contact_id = coalesce(p_contact_id, r.contact_id) and not exists (
        select from core.contacts as c
        where c.contact_id = r.contact_id and c.user_id = p_user_id and c.address = r.address
    );
    insert into core.alert_recipients (
        alert_id, contact_id, user_id, name, from_name, channel, address, language, priority, state, contact_user_id,
        link_digests
    )
    select
        a.alert_id, c.contact_id, c.user_id, c.name, c.from_name, c.channel, c.address, c.language, c.priority, c.state,
        c.contact_user_id,
        array(select l.digest from core.contact_links as l where a.holds_contacts and l.contact_id = c.contact_id)
    from core.alerts as a
    inner join core.contacts as c on c.user_id = p_user_id and c.contact_id = coalesce(p_contact_id, c.contact_id)
    where a.alert_id = any(p_alert_ids)
    on conflict (alert_id, contact_id) do update set
        name = excluded.name, from_name = excluded.from_name, channel = excluded.channel, language = excluded.language,
        priority = excluded.priority, state = excluded.state, contact_user_id = excluded.contact_user_id,
        link_digests = excluded.link_digests;
end
$$;

comment on function core.copy_contacts(uuid[], uuid, uuid) is
'Makes the recipients of these alerts agree with one of the user''s contacts, or with all if p_contact_id is null.';
grant execute on function core.copy_contacts(uuid[], uuid, uuid) to saferoute_api;
