create or replace function core.copy_contacts(p_alert_ids uuid[], p_user_id uuid, p_contact_id uuid) returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
delete from core.held_contacts as h
where h.alert_id = any(p_alert_ids) and h.contact_id = coalesce(p_contact_id, h.contact_id);
insert into core.held_contacts (
    alert_id, contact_id, user_id, name, from_name, channel, address, language, priority, state, contact_user_id, link_digests
)
select
    a.alert_id, c.contact_id, c.user_id, c.name, c.from_name, c.channel, c.address, c.language, c.priority, c.state,
    c.contact_user_id, array(select l.digest from core.contact_links as l where l.contact_id = c.contact_id)
from unnest(p_alert_ids) as a (alert_id)
inner join core.contacts as c on c.user_id = p_user_id and c.contact_id = coalesce(p_contact_id, c.contact_id)
$$;
comment on function core.copy_contacts(uuid[], uuid, uuid) is
'Copies one contact into these alerts'' snapshots (core.held_contacts), replacing any earlier copy. If p_contact_id is null, it copies all of the user''s contacts.';
grant execute on function core.copy_contacts(uuid[], uuid, uuid) to saferoute_api;
