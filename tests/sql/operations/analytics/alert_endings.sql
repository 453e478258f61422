-- The ending under which analysts count an alert, for alerts that are played through the API.
select plan(11);

-- Returns what is counted for the alerts since the last call, and sends the messages that are left.
create temporary table seen (ending text);
create function pg_temp.counted() returns text[] language sql security definer as $$
select tests.work();
with added as (
    insert into seen select cause || ', ' || ending from core.alert_endings except all table seen returning ending
)
select array(table added)
$$;

select tests.name_contacts();
select tests.zoe();
select api.set_alert_settings(30, '1111', '9999');

select api.raise_sos(tests.id(1));
select api.cancel_sos(tests.id(1), '1111');
select is(pg_temp.counted(), '{"sos, cancelled before contacts were told"}', 'a slip is cancelled in the countdown');

select api.raise_sos(tests.id(2));
select api.cancel_sos(tests.id(2), '9999');
select tests.work();
select api.acknowledge_by_link(tests.link('ben@mail.example'));
select api.resolve_by_link(tests.link(a)) from unnest(array['+442079460125', 'ben@mail.example']) as a;
select is(
    pg_temp.counted(), '{"sos, cancelled before contacts were told"}',
    'the duress code looks the same, although the contacts were warned and came'
);

select api.end_all_alerts('9999');
select tests.work();
select api.end_all_alerts('1111');
select is(pg_temp.counted(), '{}', 'an alert that only the duress code has raised is not counted');

select api.set_alert_settings(0, current_code => '1111');
select api.raise_sos(tests.id(3));
select tests.work();
select api.cancel_sos(tests.id(3), '1111');
select is(pg_temp.counted(), '{"sos, cancelled after contacts were told"}', 'a false alarm has reached the contacts');

select api.raise_sos(tests.id(4));
select tests.work();
select api.resolve_alert(tests.id(4), '1111');
select is(pg_temp.counted(), '{"sos, resolved without an answer"}', 'the walker is safe before anybody answers');

select api.raise_sos(tests.id(5));
select tests.work();
select api.resolve_alert(tests.id(5), '9999');
select tests.work();
select api.acknowledge_by_link(tests.link('ben@mail.example'));
select api.end_all_alerts('1111');
select is(pg_temp.counted(), '{"sos, resolved without an answer"}', 'an answer after the duress code does not show');

select api.raise_sos(tests.id(6), silent => true);
select tests.work();
select api.resolve_by_link(tests.link('ben@mail.example'));
select is(pg_temp.counted(), '{"sos, answered"}', 'a silent alert counts like any other, and closing it is an answer');

select api.raise_sos(tests.id(7));
select tests.work();
select api.acknowledge_by_link(tests.link('ben@mail.example'));
select tests.pass('41 minutes');
select tests.work();
select tests.pass('25 hours');
select tests.work();
select is(pg_temp.counted(), '{"sos, answered"}', 'an answer counts although the helper fell silent');

select api.raise_sos(tests.id(8));
select tests.work();
select tests.pass('25 hours');
select tests.work();
select is(pg_temp.counted(), '{"sos, never answered"}', 'an alert lapses without an answer');

select api.raise_sos(tests.id(9));
select is(pg_temp.counted(), '{"sos, never answered"}', 'so far, nobody has answered an open alert');

select api.raise_drill(tests.id(10));
select is(pg_temp.counted(), '{}', 'a drill is not counted');
