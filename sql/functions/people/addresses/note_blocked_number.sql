create or replace function core.note_blocked_number(p_number text, p_sender text) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_contact core.contacts;
begin
    perform core.lock_walker(w.user_id)
    from (
        select c.user_id from core.contacts as c where c.address = p_number
        union
        select u.user_id from core.users as u where u.phone = p_number
        order by 1
    ) as w;
    insert into core.failing_addresses as f (user_id, address, blocked_by)
    select u.user_id, u.phone, p_sender from core.users as u where u.phone = p_number
    on conflict (user_id, address) do update set blocked_by = excluded.blocked_by, failed_at = excluded.failed_at
    where f.blocked_by is null or p_sender ~ '^\+?[0-9]+$';
    for v_contact in select c.* from core.contacts as c where c.channel = 'sms' and c.address = p_number order by c.user_id loop
        -- A restore may give the row another number, so it must not replay the block. The provider reports it again.
        perform set_config('saferoute.records', 'off', true);
        -- Overwrite an earlier value only with a number, never with the id of a messaging service. The contact must
        -- send START to lift the block, and can send it only to a number.
        update core.contacts as c set blocked_by = p_sender
        where c.contact_id = v_contact.contact_id and (c.blocked_by is null or p_sender ~ '^\+?[0-9]+$');
        perform set_config('saferoute.records', '', true);
        if v_contact.blocked_by is null and v_contact.state = 'accepted' then
            perform ops.report_lost_contact(v_contact.contact_id);
        end if;
    end loop;
end
$$;

comment on function core.note_blocked_number(text, text) is
'Records that the holder of the phone number p_number has blocked SMS from our sender p_sender. Every contact with that number is marked, and its walker is told. An account with that number is marked too. The sender is a phone number, a short code or the id of a messaging service.';
grant execute on function core.note_blocked_number(text, text) to saferoute_tasks;
