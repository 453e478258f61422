-- Every alarm ends, and none ends unseen.
select plan(30);

select tests.name_contacts();
select tests.sign_up_zoe();

-- A contact closes the alert from the link.
select tests.zoe();
select api.raise_sos(tests.id(1));
select tests.work();
select tests.call_anonymously();
select is(api.resolve_by_link(tests.link('ben@mail.example')) ->> 'state', 'resolved', 'a contact without an account can close an alert');
select is(api.resolve_by_link(tests.link('ben@mail.example')) ->> 'closed_by_you', 'true', 'closing it again changes nothing');
select is(tests.work(), '{00 own_alarm_resolved_by_name,23 resolved_by_name,25 resolved_by_name}', 'the other contacts are told who closed it');
select throws_ok($$select api.resolve_by_link('guessed')$$, 'SR054', null, 'a guessed link closes nothing');

-- An operator closes it.
select tests.zoe();
select api.raise_sos(tests.id(2));
select tests.work();
set local role operator;
select results_eq('select alert_id from ops.open_alerts', array[tests.id(2)], 'an operator sees the open alerts');
select is(array[ops.resolve_alert(tests.id(2)), ops.resolve_alert(tests.id(2))], '{t,f}', 'an operator can close an alert once');
select is(
    tests.work(), '{00 own_alarm_resolved,23 resolved_by_operator,25 resolved_by_operator,ben resolved_by_operator}',
    'contacts are told that the operator closed it, and not that the walker is safe'
);

-- An acknowledgement only pauses the escalation.
select tests.zoe();
select api.raise_sos(tests.id(3));
select tests.work();
select tests.reply('+442079460125', 'OK');
select tests.work();
select tests.pass('31 minutes');
select is(tests.work(), '{25 reminder}', 'after half an hour, only the contact who is helping is asked again');
select is(api.alert_by_link(tests.link('+442079460125')) ->> 'acknowledged_by_you', 'false', 'the link lets that contact confirm');
select is(tests.reply('+442079460125', 'OK'), 'acknowledged', 'the contact confirms by SMS');
select tests.pass('29 minutes');
select is(tests.work(), '{}', 'a confirmation extends the pause');
select tests.pass('2 minutes');
select tests.work();
select tests.pass('10 minutes');
select is(tests.work(), '{23 no_news,25 no_news,ben no_news}', 'an unanswered reminder resumes the escalation');
select tests.pass('61 seconds');
select is(tests.work(), '{23 no_news call,25 no_news call}', 'the resumed escalation makes calls');

-- Nobody acts any more.
select tests.pass('22 hours');
select tests.work();
select is(api.alert_status(tests.id(3)) ->> 'state', 'active', 'the alert is open for a day after the last answer');
select tests.pass('2 hours');
select is(
    tests.work(), '{00 own_alarm_lapsed,23 lapsed,25 lapsed,ben lapsed}', 'the walker and every contact are told that the alert has lapsed'
);
select is(api.alert_status(tests.id(3)) ->> 'state', 'lapsed', 'the walker sees it as lapsed');
select tests.pass('1 year');
select is(api.resolve_alert(tests.id(3)) ->> 'state', 'lapsed', 'the walker''s late answer is accepted, and changes nothing');
select is(api.acknowledge_by_link(tests.link('ben@mail.example')) ->> 'state', 'lapsed', 'a contact''s late answer is accepted too');
select is(tests.work(), '{}', 'nothing follows the lapse');

-- The duress warning, and who can end it.
select api.set_alert_settings(cancel_code => '2580', duress_code => '1470');
select api.raise_sos(tests.id(4));
select tests.work();
select api.cancel_sos(tests.id(4), '1470');
select tests.reply('+442079460125', 'OK');
select api.resolve_by_link(tests.link(a)) from unnest(array['+442079460125', 'ben@mail.example']) as a;
select is(
    tests.work(), '{23 duress,23 duress call,25 duress,25 duress call,ben duress}',
    'answers to the first message do not erase the duress warning'
);
select ok(
    api.resolve_by_link(tests.link('+442079460125'))::jsonb @> '{"state": "active", "closed_by_you": true}',
    'one contact alone cannot end a duress alert'
);
select is(api.resolve_by_link(tests.link('+442079460125')) ->> 'state', 'active', 'the same contact does not count twice');
select tests.pass('121 seconds');
select is(tests.work(), '{23 duress,23 duress call}', 'the alert goes on for the others');
select is(api.resolve_by_link(tests.link('ben@mail.example')) ->> 'state', 'resolved', 'a second contact ends it');
select is(tests.work(), '{23 resolved_by_name,25 resolved_by_name}', 'the all-clear follows, and the walker''s phone gets nothing');

-- The real code ends everything.
select api.raise_sos(tests.id(5));
select api.cancel_sos(tests.id(5), '1470');
select api.raise_sos(tests.id(6));
select api.resolve_alert(tests.id(6), '2580');
select api.raise_sos(tests.id(7));
select api.resolve_alert(tests.id(6), '2580');
reset role;
select results_eq(
    'select alert_id from ops.open_alerts', array[tests.id(7)],
    'the real code also ends a hidden alert, but a late retry does not end a newer SOS'
);
select tests.zoe();
select is(api.end_all_alerts('1470') ->> 'ended', '1', 'the duress code appears to end all alerts');
select is(api.end_all_alerts('2580') ->> 'ended', '0', 'the answer to the real code does not count the hidden alert');
reset role;
select is_empty('select * from core.alerts where ended_at is null', 'the real code needs no alert id');
select is_empty($$select * from ops.verify_alert_chain()$$, 'all hash chains verify');
