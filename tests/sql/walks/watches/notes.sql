-- Contacts see her note only in an alarm, and whoever holds her phone cannot take it from them.
select plan(11);
select tests.sign_up_zoe();
select tests.name_contacts();
select tests.zoe();
select api.start_journey(tests.id(1), 0, 0);
select api.watch_journey(tests.id(1), now() + interval '20 minutes', silence_after => null);

select throws_ok($$select api.set_walk_note(tests.id(1), repeat('x', 201))$$, 'SR018', null, 'a long note is refused');
select api.set_walk_note(tests.id(1), 'A typo');
select is(api.set_walk_note(tests.id(1), ' ') ->> 'note', null, 'an empty note removes it');
select is(api.set_walk_note(tests.id(1), 'Taxi <b>7AB</b>') ->> 'note', 'Taxi <b>7AB</b>', 'a note is kept as she wrote it');
select tests.mum();
select throws_ok($$select api.set_walk_note(tests.id(1), null)$$, 'SR002', null, 'nobody else can change it');
reset role;
select unalike(live.journey_snapshot(tests.id(1), 0, 'exact', true)::text, '%Taxi %', 'a share link does not show it');

select tests.zoe();
select api.raise_drill(tests.id(10));
select tests.work();
select is(tests.seen_by_ben() ->> 'walk_note', null, 'nor does a drill');
select api.cancel_sos(tests.id(10));

select tests.work_after('21 minutes');
select api.check_in(tests.id(1));
select api.set_walk_note(tests.id(1), null);
select tests.work_after(m * interval '1 minute') from unnest('{32,38,44}'::integer[]) as m;
select is(tests.seen_by_ben() ->> 'walk_note', 'Taxi <b>7AB</b>', 'an alarm shows a note that was removed after she was late');
select unalike(tests.last_message('+442079460125')::text, '%Taxi %', 'the SMS does not carry it');
select api.set_walk_note(tests.id(1), 'Bus 12');
select is(tests.seen_by_ben() ->> 'walk_note', e'Taxi <b>7AB</b>\nBus 12', 'a note during the alarm is added');
select api.set_walk_note(tests.id(1), 'Flood ' || n) from generate_series(1, 30) as n;
select alike(tests.seen_by_ben() ->> 'walk_note', e'Taxi <b>7AB</b>\nBus 12\n%Flood 8\nFlood 30', 'many notes push out none of hers');
select api.end_journey(tests.id(1), arrived => true);
select is(tests.seen_by_ben() ->> 'walk_note', null, 'the end of the alarm hides the notes');
