-- An all-clear ends only what existed when she gave it, however late it arrives.
select plan(13);

select tests.name_contacts();
select tests.zoe();
select api.set_alert_settings(cancel_code => '1111', duress_code => '2222');
reset role;

create function tests.tap() returns text language sql as $$
select set_config('tests.said_at', clock_timestamp()::text, true)
$$;
create function tests.said_at() returns timestamptz language sql as $$select current_setting('tests.said_at')::timestamptz$$;
create function tests.alarm(p_n integer) returns void language sql security definer set search_path = core, public as $$
update core.watches set alert_id = tests.id(p_n), state = 'alarm' where journey_id = tests.id(p_n);
select core.raise_alert(tests.id(p_n), tests.walker(), tests.id(p_n), 'overdue', null, null, null, false, false);
$$;
create function tests.walk(p_n integer) returns void language sql as $$
select api.start_journey(tests.id(p_n), -77.03, 38.9);
select api.watch_journey(tests.id(p_n));
$$;
grant execute on all functions in schema tests to authenticated;
select tests.zoe();

select api.raise_drill(tests.id(1));
select tests.walk(2);
select tests.tap();
select tests.alarm(2);
select is(api.resolve_alert(tests.id(1), '1111', 1, tests.said_at()) ->> 'state', 'resolved', 'a late code ends its drill');
select is(tests.open_alerts(), 1::bigint, 'but not the later alarm of her watch');
select api.end_journey(tests.id(2), tests.said_at(), true, '1111');
select is(tests.open_alerts(), 0::bigint, 'a late arrival answers the alarm of its own walk');

select api.raise_drill(tests.id(3));
select tests.tap();
select api.raise_sos(tests.id(4), raised_at => now() - interval '5 minutes');
select api.cancel_sos(tests.id(3), '2222', 1, tests.said_at());
select is(api.alert_status(tests.id(4)) ->> 'state', 'active', 'a late duress code hides no later SOS, even from a slow clock');
select api.end_all_alerts('1111');

select api.raise_sos(tests.id(5));
select tests.tap();
select api.raise_sos(tests.id(6), raised_at => clock_timestamp());
select is(api.cancel_sos(tests.id(5), '1111', null, tests.said_at()) ->> 'state', 'active', 'a later press stands without news too');
select api.end_all_alerts('1111');

select tests.tap();
select api.raise_sos(tests.id(7), raised_at => now());
select is(api.cancel_sos(tests.id(7), '1111', 1, tests.said_at()) ->> 'state', 'cancelled', 'an SOS from the same queue is covered');

select tests.walk(8);
select tests.tap();
select api.end_all_alerts('2222');
select tests.alarm(8);
select api.end_journey(tests.id(8), tests.said_at(), true, '1111');
select is(tests.open_alerts(), 1::bigint, 'the code of a late arrival does not take back a later duress code');
select api.end_all_alerts('1111');

select tests.walk(9);
select tests.tap();
select api.end_all_alerts('2222');
select tests.alarm(9);
reset role;
insert into core.check_in_links (digest, user_id, journey_id, expires_at)
values (sha256('link'), tests.walker(), tests.id(9), now() + interval '1 hour');
select tests.zoe();
select api.check_in_by_link('link', 'home', '1111', as_of => tests.said_at());
select is(api.alert_status(tests.id(9)) ->> 'state', 'resolved', 'the page of a warning ends the alarm of its walk');
select is(tests.open_alerts(), 1::bigint, 'but not a later hidden alert');
select api.end_all_alerts('1111');

select api.raise_sos(tests.id(10));
select tests.work();
select tests.tap();
select api.raise_sos(tests.id(11));
select tests.pass('2 minutes');
select tests.work();
select tests.mum();
select is(api.resolve_alert(tests.id(10), said_at => tests.said_at()) ->> 'state', 'active', 'the rule holds for a contact');

select tests.zoe();
select lives_ok($$select api.end_all_alerts('1111', tests.said_at())$$, 'end_all_alerts takes the time of the tap');
select is(tests.open_alerts(), 1::bigint, 'and leaves a later press alone');
select results_eq($$select api.end_all_alerts('1111', clock_timestamp()) ->> 'ended'$$, array['1'], 'a new tap ends it');
