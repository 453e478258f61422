-- What the walker does after the duress code still reaches her contacts, and nothing tells them that she is safe.
select plan(21);
create function pg_temp.bens_news() returns text[] language sql as $$
select array(select m from unnest(tests.work()) as m where m like 'ben %')
$$;
create function pg_temp.start_over() returns void language sql as $$
select api.end_all_alerts('1111');
select tests.work();
$$;

select tests.name_contacts();
select tests.sign_up_zoe();
select tests.zoe();
select api.set_alert_settings(0, '1111', '9999');
select is(tests.reply('+442079460100', 'HELP'), 'unknown', 'the word HELP raises nothing without a walk or an alert');

-- A second alert beside a hidden one.
select api.raise_sos(tests.id(1));
select api.raise_drill(tests.id(2));
select tests.work();
select is(tests.reply('+442079460100', 'red car, AB12'), 'passed_on', 'a walker can write to her contacts without a warning');
select api.cancel_sos(tests.id(1), '9999');
select is(pg_temp.bens_news(), '{ben drill_cancelled,ben duress}', 'a drill beside the alert carries no duress warning');
select api.raise_sos(tests.id(3));
select tests.work();
select api.resolve_by_link(tests.link('+442079460123'));
select is(pg_temp.bens_news(), '{ben no_all_clear}', 'the end of a second alert is no all-clear');
select is(tests.last_message('+442079460123') ->> 'template', 'no_all_clear', 'the contact who ended it learns that too');
select ok(tests.seen_by_ben() @> '{"duress": true, "state": "active"}', 'its link leads to the hidden alert');
select pg_temp.start_over();

-- The duress code when nothing is open.
select api.end_all_alerts('9999');
select is(pg_temp.bens_news(), '{ben duress}', 'the duress code warns the contacts although no alert was open');
select api.resolve_by_link(tests.link('ben@mail.example'));
select api.end_all_alerts('9999');
select tests.pass('61 seconds');
select is(pg_temp.bens_news(), '{ben duress}', 'a second duress code warns them again');
select is(tests.seen_by_ben() ->> 'closed_by_you', 'false', 'an earlier "she is safe" no longer counts');
select pg_temp.start_over();

-- A key press that belongs to an earlier call.
select api.raise_sos(tests.id(7));
select tests.work();
select tests.pass('61 seconds');
select tests.work();
reset role;
create temp table mums_call as
select delivery_id from core.alert_deliveries
where alert_id = tests.id(7) and channel = 'voice' and attempts > 0 and address like '%23';
select is((select tasks.note_keypress(delivery_id, '1') ->> 'result' from mums_call), 'acknowledged', 'key 1 acknowledges the alert');
select tests.zoe();
select api.cancel_sos(tests.id(7), '9999');
select tests.work();
reset role;
select tasks.note_keypress(delivery_id, '1') from mums_call;
select tests.zoe();
select is(tests.seen_by_ben() ->> 'state', 'active', 'a repeat of that callback does not pause the duress alert');
select pg_temp.start_over();
select api.start_journey(tests.id(4), -77.03, 38.9, -77.03, 38.95);
select api.end_journey(tests.id(4));
select api.end_journey(tests.id(4), code => '9999');
select is(pg_temp.bens_news(), '{ben duress_walk}', 'the duress code warns them although the walk had ended');
select pg_temp.start_over();

-- A walk that is deleted instead of ended, and SMS during it.
select api.start_journey(tests.id(5), -77.03, 38.9, -77.03, 38.95);
select api.watch_journey(tests.id(5));
select is(tests.reply('+442079460100', 'ok'), 'unknown', 'a yes without a warning changes nothing');
select is(
    tests.reply('+442079460100', 'Liked “Safe Route: Are you OK? Not an emergency service: in danger, call the local emergency number.”'),
    'unknown', 'a reaction to our own text is no cry for help'
);
select api.remove_journey(tests.id(5));
select is(pg_temp.bens_news(), '{ben ended_without_code}', 'deleting a walk under way does not avoid the code');
reset role;
select is(
    array(select core.reply_meaning(t, 'walker') from unnest('{helpp,HELPME,pls hlp,socorroo,send someone,Ok I am not fine,não tô bem}'::text[]) as t),
    '{own_help,own_help,help,own_help,help,help,help}', 'mistyped cries are cries'
);

-- A further SOS after the holder has removed Ben.
select tests.zoe();
select api.raise_sos(tests.id(6), lon => -77.03, lat => 38.9, raised_at => now() - interval '1 minute');
select tests.work();
select api.remove_contact((c ->> 'contact_id')::uuid) from json_array_elements(api.my_contacts()) as c;
select api.cancel_sos(tests.id(6), '9999');
select tests.work();
select is(api.raise_sos(lon => -77.03, lat => 38.901, message => 'In a van') ->> 'told', '0', 'the walker''s side shows no contacts');
select tests.pass('61 seconds');
select is(pg_temp.bens_news(), '{ben duress}', 'the contacts of the hidden alert are warned again');
select ok(tests.seen_by_ben() @> '{"lat": 38.901, "messages": [{"text": "In a van"}]}', 'they see her new position and message');
select is(tests.reply('+442079460100', 'help, going north'), 'sos_alone', 'a cry for help needs no warning');
select ok(tests.seen_by_ben() @> '{"messages": [{"text": "help, going north"}]}', 'they see that cry too');
