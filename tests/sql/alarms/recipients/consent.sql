-- Only contacts who still consent can access an alert, and an attacker who holds the walker's phone cannot silence the
-- alert.
select plan(40);
create function pg_temp.id(n integer) returns uuid language sql as $$
select ('00000000-0000-7000-8000-0000000000' || lpad(n::text, 2, '0'))::uuid
$$;
-- Sends the due deliveries as a worker would. Returns the messages as "address template", with phone numbers cut to
-- their last two digits.
create function pg_temp.work() returns text[] language plpgsql security definer set search_path = core, public as $$
declare
    v_claim json;
    v_sent text[] := '{}';
begin
    perform tasks.escalate();
    for v_claim in select c from core.due_deliveries(100) as d, tasks.claim_delivery(d) as c where c is not null loop
        perform tasks.note_sent((v_claim ->> 'claim_id')::uuid, 'test', v_claim ->> 'claim_id');
        insert into tests.claims (claim) values (v_claim);
        v_sent := v_sent || concat_ws(' ', replace(v_claim ->> 'address', '+4420794601', ''), v_claim ->> 'template');
    end loop;
    return array(select s from unnest(v_sent) as s order by s);
end
$$;
create function pg_temp.mum_watches() returns boolean language sql security definer as $$
select live.may_watch('00000000-0000-4000-8000-000000000002', pg_temp.id(99))
$$;
create function pg_temp.reply(p_from text, p_text text) returns text language sql security definer as $$
select tasks.note_reply('twilio', p_from, p_text) ->> 'result'
$$;

-- Mum has an account and a number ending in 23, Ben has an email address, and Joe has a number ending in 25.
select tests.name_contacts();
select tests.zoe();
select api.start_journey(pg_temp.id(99), -77.03, 38.9);
select api.raise_sos(pg_temp.id(1));
select pg_temp.work();
select is(api.who_can_see_me() #>> '{alerts,0,contacts,2,name}', 'Joe', '"who can see me" lists the contacts of an open alert');
select ok(pg_temp.mum_watches(), 'a contact can follow the walk');

select api.remove_contact(pg_temp.id(11));
select ok(not pg_temp.mum_watches(), 'a removed contact cannot follow the walk');
select tests.mum();
select throws_ok($$select api.alert_status(pg_temp.id(1))$$, 'SR090', null, 'a removed contact cannot read the alert');
select throws_ok($$select api.acknowledge_alert(pg_temp.id(1))$$, 'SR090', null, 'a removed contact cannot acknowledge the alert');
select throws_ok($$select api.resolve_alert(pg_temp.id(1))$$, 'SR090', null, 'a removed contact cannot resolve the alert');
select tests.call_anonymously();
select throws_ok($$select api.alert_by_link(tests.link('+442079460123'))$$, 'SR054', null, 'a removed contact''s link shows nothing');
select throws_ok($$select api.acknowledge_by_link(tests.link('+442079460123'))$$, 'SR054', null, 'a removed contact''s link cannot acknowledge the alert');
select is(pg_temp.reply('+442079460123', 'OK'), 'unknown', 'a removed contact''s SMS reply cannot acknowledge the alert');

select tests.zoe();
select api.update_contact(pg_temp.id(12), address => 'kim@mail.example');
select tests.call_anonymously();
select api.accept_contact(tests.sent_token('kim@mail.example'));
select throws_ok(
    $$select api.alert_by_link(tests.link('ben@mail.example'))$$, 'SR054', null,
    'the link sent to a contact''s old address stays invalid after the new address accepts'
);
select tests.pass('61 seconds');
select is(pg_temp.work(), '{25 alert_sos,kim@mail.example alert_sos}', 'only the remaining contact is called, and the new address is told');
select api.withdraw_contact(tests.sent_token('+442079460125'));
reset role;
select is(
    tasks.note_keypress((tests.last_message('+442079460125') ->> 'delivery_id')::uuid, '1') ->> 'result', 'unknown',
    'a key press after a withdrawal acknowledges nothing'
);
select is((select a.state from core.alerts as a), 'active', 'the alert stays active after attempts by former contacts');

-- Start again with the same three contacts.
delete from core.alerts;
delete from core.alert_recipients;
delete from core.contacts;
delete from core.contact_consents;
delete from core.message_counts;
select tests.name_contacts();
select tests.zoe();
select api.set_alert_settings(countdown_s => 5);
select api.raise_sos(pg_temp.id(2));
select tests.call_anonymously();
select api.withdraw_contact(tests.sent_token('+442079460123'));
select tests.pass('6 seconds');
select is(pg_temp.work(), '{25 alert_sos,ben@mail.example alert_sos}', 'a contact who withdraws in the countdown gets no message');
select is(tests.told('00000000-0000-4000-8000-000000000002'), '{raised}', 'a contact who withdraws in the countdown gets no new inbox entry');
select api.accept_contact(tests.sent_token('+442079460123'));
select tests.zoe();
select api.resolve_alert(pg_temp.id(2));
select tests.escalate();
select pg_temp.reply('+442079460125', 'STOP');
select is(pg_temp.work(), '{ben@mail.example resolved}', 'a queued message is dropped if its recipient withdraws before a worker sends it');
select api.accept_contact(tests.sent_token('+442079460125'));

-- The all-clear.
select api.set_alert_settings(countdown_s => 0, cancel_code => '2580', duress_code => '1470');
select api.raise_sos(pg_temp.id(3));
select pg_temp.work();
select tests.mum();
select is(
    api.resolve_alert(pg_temp.id(3))::jsonb @> '{"ended_by": "contact", "ended_by_name": null}', true,
    'a contact who resolves the alert is not shown the name under which the walker saved them'
);
select is(pg_temp.work(), '{25 resolved_by_name,ben@mail.example resolved_by_name}', 'the other contacts get an all-clear when one contact resolves the alert');
select is(tests.last_message('+442079460125') #>> '{parameters,ended_by}', 'Mum', 'the all-clear names the contact who ended the alert');
select tests.call_anonymously();
select is(api.alert_by_link(tests.link('+442079460125')) ->> 'ended_by_name', 'Mum', 'the alert link names the contact who ended the alert');

-- An attacker holds the phone, and changes the contacts during an alert without knowing the cancel code.
select tests.zoe();
select api.raise_sos(pg_temp.id(4));
select pg_temp.work();
select lives_ok($$select api.remove_contact(pg_temp.id(11))$$, 'removing a contact without the cancel code appears to succeed');
select is(api.update_contact(pg_temp.id(13), address => '+442079460166', code => '1470') ->> 'state', 'invited', 'changing a contact with the duress code appears to succeed');
select api.add_contact(pg_temp.id(14), 'Thief', 'sms', '+442079460167', 'Zoë');
select api.accept_contact(tests.sent_token(n)) from unnest('{+442079460166,+442079460167}'::text[]) as n;
select is(
    array(select c ->> 'address' from json_array_elements(api.my_contacts()) as c),
    '{ben@mail.example,+442079460166,+442079460167}', 'the contact list shows changes made without the cancel code'
);
select throws_ok($$select api.remove_contact(pg_temp.id(11))$$, 'SR050', null, 'removing the same contact again fails as if the contact were really gone');
select tests.pass('61 seconds');
select is(pg_temp.work(), '{23 alert_sos,25 alert_sos}', 'the open alert still calls the old contacts, and none of the new ones');
select ok(pg_temp.mum_watches(), 'a contact removed without the cancel code can still follow the walk');
select tests.mum();
select is(api.acknowledge_alert(pg_temp.id(4)) ->> 'state', 'acknowledged', 'a contact removed without the cancel code can still acknowledge');
select pg_temp.work();
select tests.zoe();
select api.raise_sos();
select is(
    pg_temp.work(), '{23 called_again,25 called_again,66 alert_sos,67 alert_sos,ben@mail.example called_again}',
    'a further SOS reaches the old contacts, and the new ones get an alert of their own'
);
select tests.call_anonymously();
select is(api.withdraw_contact(tests.sent_token('+442079460125')) ->> 'state', 'withdrawn', 'a contact changed without the cancel code can still withdraw');
select throws_ok($$select api.alert_by_link(tests.link('+442079460125'))$$, 'SR054', null, 'a withdrawal invalidates the contact''s link at once');
select tests.zoe();
select api.remove_contact(pg_temp.id(12), '2580');
select throws_ok($$select api.alert_by_link(tests.link('ben@mail.example'))$$, 'SR054', null, 'a removal with the cancel code invalidates the contact''s link at once');
reset role;
select is_empty(
    $$select core.export_user_data('core.alert_recipients', 'user_id', '00000000-0000-4000-8000-000000000001')$$,
    'an export does not reveal that an open alert has kept the original contacts'
);
select tests.zoe();
select api.cancel_sos(pg_temp.id(4), '2580');
select is(pg_temp.work(), '{23 cancelled,66 cancelled,67 cancelled}', 'a contact removed without the cancel code gets the all-clear');
select tests.mum();
select throws_ok($$select api.alert_status(pg_temp.id(4))$$, 'SR090', null, 'a contact removed without the cancel code loses access once the alert has ended');
select tests.zoe();
select api.raise_sos(pg_temp.id(5));
select is(pg_temp.work(), '{66 alert_sos,67 alert_sos}', 'the next alert is sent to the new contacts');
select api.remove_contact(pg_temp.id(14));
select api.remove_contact(pg_temp.id(14), '2580');
select throws_ok(
    $$select api.alert_by_link(tests.link('+442079460167'))$$, 'SR054', null, 'repeating a removal with the cancel code invalidates the contact''s link at once'
);
select api.cancel_sos(pg_temp.id(5), '1470');
select is(api.who_can_see_me() ->> 'alerts', '[]', '"who can see me" does not reveal an alert that was cancelled under duress');
reset role;
update core.alerts set ended_at = ended_at - interval '2 hours';
select tasks.tidy(100);
select set_eq(
    'select alert_id from core.alert_recipients', 'select alert_id from core.alerts where ended_at is null',
    'the cleanup deletes the recipients of ended alerts'
);

select tests.zoe();
select is(
    api.add_contact(pg_temp.id(15), e'\u202eKim', 'email', 'kim@mail.example', e'Zo\u202eë\u2066')::jsonb
    @> '{"name": "Kim", "from_name": "Zoë"}', true, 'Unicode text direction control characters are removed from names'
);
select throws_ok(
    $$select api.reorder_contacts(array_fill(pg_temp.id(15), '{11}'))$$, 'SR018', null, 'reorder_contacts rejects more than ten ids'
);
