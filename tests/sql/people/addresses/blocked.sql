-- If a contact blocks our number at the provider, no SMS reaches them, and the walker can see that.
select plan(21);

-- Sends us an SMS from the contact. Returns the state that the walker then sees, followed by "blocked" if texts are
-- blocked and "silent" if we send no reply.
create function pg_temp.after(p_text text, p_sender text default '+15005550006') returns text language plpgsql as $$
declare
    v_silent boolean;
begin
    set local role saferoute_tasks;
    v_silent := core.withdraw_by_reply('+442079460123', p_text, p_sender);
    perform tests.zoe();
    return (
        select concat_ws(' ', c ->> 'state', case when (c ->> 'texts_blocked')::boolean then 'blocked' end, case when v_silent then 'silent' end)
        from json_array_elements(api.my_contacts()) as c where c ->> 'name' = 'Mum'
    );
end
$$;
create function pg_temp.text_start_to() returns text language plpgsql as $$
begin
    perform tests.call_anonymously();
    return api.contact_invitation(current_setting('tests.token')) ->> 'text_start_to';
end
$$;

select tests.zoe();
select api.add_contact('00000000-0000-7000-8000-000000000001', 'Mum', 'sms', '+442079460123', 'Zoë');
select api.add_contact('00000000-0000-7000-8000-000000000002', 'Ben', 'sms', '+442079460124', 'Zoë');
select set_config('tests.token', tests.sent_token('+442079460123'), true);
select tests.call_anonymously();
select api.accept_contact(current_setting('tests.token'));

select is(pg_temp.text_start_to(), null, 'a contact who has not blocked our number is not asked to text START');
select is(pg_temp.after('On my way'), 'accepted', 'an ordinary reply blocks nothing, and gets a reply');
select is(pg_temp.after('Cancel'), 'accepted blocked silent', 'CANCEL blocks texts but does not withdraw the consent');
select is(pg_temp.text_start_to(), '+15005550006', 'the contact''s page shows the number to which they must text START');
select is(pg_temp.after('OK'), 'accepted blocked', 'an ordinary text does not lift the block');
select is(pg_temp.after('START', '+15005550007'), 'accepted blocked silent', 'START to another of our numbers does not lift the block');
select is(pg_temp.after(' start '), 'accepted silent', 'START lifts the block');
select is(pg_temp.text_start_to(), null, 'the contact''s page stops asking for START once the block is lifted');
select is(pg_temp.after('END'), 'accepted blocked silent', 'END blocks texts');
select is(pg_temp.after('Yes'), 'accepted', 'YES lifts the block and also gets a reply, because it may be meant to acknowledge an alert');
select is(pg_temp.after('END', '+18005550006'), 'accepted blocked silent', 'END sent to a toll-free number blocks texts');
select is(pg_temp.after('YES', '+18005550006'), 'accepted blocked', 'YES sent to a toll-free number does not lift the block');
select is(pg_temp.after('UNSTOP', '+18005550006'), 'accepted silent', 'UNSTOP sent to a toll-free number lifts the block');
select is(pg_temp.after('CANCEL', '12345'), 'accepted', 'CANCEL to a short code blocks nothing, as at Twilio');

select is(pg_temp.after('STOP'), 'withdrawn blocked silent', 'STOP withdraws and blocks');
select tests.call_anonymously();
select is(
    api.accept_contact(current_setting('tests.token')) ->> 'text_start_to', '+15005550006',
    'a contact who accepts again is told to text START'
);
select is(pg_temp.after('unstop'), 'accepted silent', 'UNSTOP lifts the block of a contact who accepted again');

set local role authenticator;
select tasks.note_blocked_number('+442079460123', 'MG00000000000000000000000000000000');
select is(pg_temp.after('On my way'), 'accepted blocked', 'a block that the provider reports is shown too');
select is(pg_temp.after('START'), 'accepted silent', 'START to any number of a messaging service lifts the block');
set local role authenticator;
select tasks.note_blocked_number('+442079460123', '+15005550006');
select tests.zoe();
select is(
    (select json_agg(c -> 'text_start_to') from json_array_elements(api.my_contacts()) as c)::jsonb, '["+15005550006", null]',
    'the walker sees text_start_to for the blocked contact only'
);
select is(
    api.update_contact('00000000-0000-7000-8000-000000000001', address => '+442079460125') ->> 'texts_blocked', 'false',
    'changing the contact''s number clears texts_blocked'
);
