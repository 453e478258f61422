create or replace function core.withdraw_by_reply(p_number text, p_text text, p_sender text) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_word text := lower(btrim(p_text, E' \t\r\n.!"'''));
    v_withdraws boolean := exists (select from core.opt_out_words as w where w.word = v_word);
    -- When a person sends one of these words, Twilio blocks further SMS from our number to them. It does so only if our
    -- number is an ordinary phone number, not a short code.
    v_blocks boolean := v_word ~ '^(stop|stopall|unsubscribe|cancel|end|quit|revoke|optout)$' and p_sender like '+%';
    v_numbers text [] := core.sender_numbers(p_number);
    v_contact core.contacts;
begin
    -- Lock every walker whom an SMS from this number can concern, including the number's owner.
    perform core.lock_walker(w.user_id)
    from (
        select c.user_id from core.contacts as c where c.address = any(v_numbers)
        union
        select h.user_id from core.alert_recipients as h where h.address = any(v_numbers)
        union
        select u.user_id from core.users as u where u.phone = any(v_numbers)
        order by 1
    ) as w;
    delete from core.failing_addresses as f where f.address = any(v_numbers) and f.blocked_by is null;
    if v_withdraws then
        perform ops.record_opt_out(n) from unnest(v_numbers) as n;
        for v_contact in
            select c.* from core.contacts as c
            where c.channel = 'sms' and c.address = any(v_numbers) and c.state in ('invited', 'accepted')
            order by c.user_id
            for update
        loop
            perform core.answer_invitation(
                v_contact, case v_contact.state when 'invited' then 'declined' else 'withdrawn' end, 'reply'
            );
        end loop;
        update core.alert_recipients as h set state = 'withdrawn' where h.address = any(v_numbers);
        perform ops.review_alerts(h.user_id) from core.alert_recipients as h where h.address = any(v_numbers);
    end if;
    if v_blocks then
        perform core.note_blocked_number(n, p_sender) from unnest(v_numbers) as n;
    -- START, UNSTOP and YES make Twilio lift its block, so clear our record of the block. YES has no effect at Twilio
    -- if our number is toll-free.
    elsif v_word in ('start', 'unstop') or (v_word = 'yes' and p_sender !~ '^\+18(00|33|44|55|66|77|88)') then
        delete from core.failing_addresses as f
        where f.address = any(v_numbers)
            and (f.blocked_by = coalesce(p_sender, f.blocked_by) or f.blocked_by !~ '^\+?[0-9]+$');
        update core.contacts as c set blocked_by = null
        where c.channel = 'sms' and c.address = any(v_numbers)
            and (c.blocked_by = coalesce(p_sender, c.blocked_by) or c.blocked_by !~ '^\+?[0-9]+$');
    end if;
    return coalesce(v_withdraws or v_blocks or v_word in ('start', 'unstop'), false);
end
$$;

comment on function core.withdraw_by_reply(text, text, text) is
'Handles STOP and START in an SMS from p_number to our number p_sender (null if unknown). STOP and its equivalents, also in our other languages, withdraw all consents of p_number. The standard English words also make Twilio block our SMS to it, and the block is recorded. CANCEL and END cause that block too, but withdraw no consent, because they may refer to an alert. START, UNSTOP and usually YES lift the block. Returns true if we must not reply, because the provider replies itself or would reject our SMS. Returns false if the SMS should be processed further.';
grant execute on function core.withdraw_by_reply(text, text, text) to saferoute_tasks;
