create or replace function core.reorder_contacts(p_user_id uuid, p_contact_ids uuid[]) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_unknown text;
begin
    if cardinality(p_contact_ids) > 10 then
        perform core.fail('SR018', format('contact_ids must have at most 10 ids, not %s.', cardinality(p_contact_ids)));
    end if;
    perform core.hold_contacts(p_user_id);
    select coalesce(i.contact_id::text, 'null') into v_unknown
    from unnest(p_contact_ids) as i (contact_id)
    where not exists (select from core.contacts as c where c.contact_id = i.contact_id and c.user_id = p_user_id)
    limit 1;
    if v_unknown is not null then
        perform core.fail('SR050', format('contact %s', v_unknown));
    end if;
    if cardinality(p_contact_ids) is distinct from (select count(*) from core.contacts as c where c.user_id = p_user_id)
        or (select count(distinct i.contact_id) < count(*) from unnest(p_contact_ids) as i (contact_id))
    then
        perform core.fail('SR018', 'contact_ids must list each of your contacts exactly once.');
    end if;
    update core.contacts as c set priority = i.priority
    from unnest(p_contact_ids) with ordinality as i (contact_id, priority)
    where c.contact_id = i.contact_id and c.user_id = p_user_id;
    perform core.release_contact(p_user_id, null, null);
    return core.my_contacts(p_user_id);
end
$$;

comment on function core.reorder_contacts(uuid, uuid[]) is
'Gives a user''s contacts the priorities 1, 2, 3 and so on, in the order of p_contact_ids. Raises SR050 for an id that is not one of their contacts, and SR018 if a contact is missing or listed twice.';
grant execute on function core.reorder_contacts(uuid, uuid[]) to saferoute_api;
