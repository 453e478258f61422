create or replace function ops.report_lost_contact(p_contact_id uuid) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_contact core.contacts;
    v_entry core.inbox_entries;
begin
    select c.* into v_contact from core.contacts as c
    where c.contact_id = p_contact_id and (c.state = 'withdrawn' or c.state = 'accepted' and c.blocked_by is not null);
    if not found or core.is_deleted(v_contact.user_id) then
        return;
    end if;
    v_entry.user_id := v_contact.user_id;
    v_entry.walker_id := v_contact.user_id;
    v_entry.event := case v_contact.state when 'withdrawn' then 'contact_withdrew' else 'contact_blocked' end;
    v_entry.told_at := clock_timestamp();
    v_entry.message := jsonb_build_object(
        'type', 'contact', 'event', v_entry.event, 'at', v_entry.told_at, 'contact_id', p_contact_id, 'name', core.plain_name(v_contact.name)
    );
    if not exists (
        select from core.inbox_entries as e
        where e.user_id = v_entry.user_id and e.event = v_entry.event and e.message ->> 'contact_id' = p_contact_id::text
            and e.told_at > now() - interval '1 day'
    ) then
        perform core.notify_walker_urgently(
            v_entry.user_id, v_entry.event, jsonb_build_object(
                'contact_name', coalesce(ops.name_for_messages(v_contact.name), v_contact.address),
                'event', v_entry.message
            ), 'first'
        );
    end if;
    perform core.add_inbox_entries(array[v_entry]);
end
$$;

comment on function ops.report_lost_contact(uuid) is
'Tells a walker that a contact has withdrawn or has blocked our SMS, and does nothing for any other contact. The walker gets an inbox entry and a message. There is at most one such message a day, so that the contact cannot use up the walker''s limit for warnings. The function is SECURITY DEFINER because the caller is the contact, who may not read the walker''s addresses.';
grant execute on function ops.report_lost_contact(uuid) to saferoute_api, saferoute_tasks;
