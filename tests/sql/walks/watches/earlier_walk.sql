-- An answer about a walk that has arrived says nothing about the next one.
select plan(3);
select tests.sign_up_zoe();
select tests.name_contacts();
select tests.zoe();
select api.start_journey(tests.id(1), -1.99, 51.21, -1.97, 51.21);
select api.watch_journey(tests.id(1), now() + interval '1 minute');
select tests.work_after(t) from unnest('{2 minutes,8 minutes}'::interval[]) as t;
reset role;
select set_config('tests.call', message_id::text, true) from core.outbound_messages
where channel = 'voice';
select core.arrive(w, now()) from core.watches as w;

select api.start_journey(tests.id(2), -1.97, 51.21, -1.95, 51.21);
select api.watch_journey(tests.id(2), now() + interval '1 minute');
select is(tasks.note_reply('twilio', '+442079460100', 'OK') ->> 'template', 'reply_not_ended', 'a late OK is told that the next walk still runs');
select tests.work_after(t) from unnest('{2 minutes,8 minutes,14 minutes}'::interval[]) as t;
select is(tasks.note_keypress(current_setting('tests.call')::uuid, '2') ->> 'result', 'alarm_raised', 'key 2 in the old call reports the alarm');
select is(state, 'active', 'the alarm of the next walk goes on') from core.alerts;
