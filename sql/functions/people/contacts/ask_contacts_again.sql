create or replace function core.ask_contacts_again(p_now timestamptz, p_limit integer) returns integer
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_due record;
    v_contact core.contacts;
    v_token text;
    v_wait interval;
    v_count integer := 0;
begin
    for v_due in
        select c.contact_id, c.user_id from core.contacts as c
        where c.state = 'accepted' and c.ask_again_at <= p_now order by c.ask_again_at limit 50
    loop
        continue when not core.lock_walker(v_due.user_id, 'try');
        select c.* into v_contact from core.contacts as c
        where c.contact_id = v_due.contact_id and c.state = 'accepted' and c.ask_again_at <= p_now for update skip locked;
        continue when not found;
        v_token := core.random_token();
        if core.is_deleted(v_contact.user_id) or core.shows_open_alert(v_contact.user_id, null) then
            -- A "yes" to this question could be taken for an answer to the alert.
            v_wait := '1 day';
        elsif v_contact.times_asked % 3 = 2 then
            perform ops.report_access(v_contact.user_id, 'contact_is_silent');
            v_contact.times_asked := v_contact.times_asked + 1;
            v_wait := '337 days';
        elsif 'queued' = core.enqueue_message(
            v_contact.user_id, v_contact.channel, v_contact.address, 'contact_confirmation', v_contact.language,
            jsonb_build_object(
                'from_name', core.plain_name(v_contact.from_name), 'contact_id', v_contact.contact_id,
                'link', (select s.public_url from core.site as s) || '/contact#' || v_token
            ),
            'invitations'
        ) then
            insert into core.contact_links (digest, contact_id, user_id)
            values (sha256(convert_to(v_token, 'UTF8')), v_contact.contact_id, v_contact.user_id);
            v_contact.times_asked := v_contact.times_asked + 1;
            v_wait := '14 days';
        else
            v_wait := '1 day';
        end if;
        -- Whole days keep the hour at which the contact once answered, so they are probably awake.
        update core.contacts as c set times_asked = v_contact.times_asked, ask_again_at = p_now + v_wait
        where c.contact_id = v_contact.contact_id;
        v_count := v_count + 1;
        exit when v_count >= p_limit;
    end loop;
    return v_count;
end
$$;

comment on function core.ask_contacts_again(timestamptz, integer) is
'Asks up to p_limit contacts (at most 50) to confirm, a year after their last yes, and returns their number. A contact who does not answer is reminded after 14 days, and the walker is told after 28. The contact stays in force, because a lost alarm is worse than one sent to an old number.';
