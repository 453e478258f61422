-- A delayed SOS records when the button was pressed, when the server received it, and how old the position is.
select plan(27);
-- By default a further SOS joins the walker's open alert (see joined.sql). Disable that, because this file needs
-- several open alerts of one walker.
update core.site set sos_joins_within = '0';
create function pg_temp.alert(n integer) returns uuid language sql as $$select ('00000000-0000-7000-8000-0000000003' || lpad(n::text, 2, '0'))::uuid$$;
create function pg_temp.ago(p_answer json, p_member text) returns integer language sql as $$
select round(extract(epoch from clock_timestamp() - (p_answer ->> p_member)::timestamptz) / 60)::integer
$$;
-- Return the worker's claim for the SMS to Mum.
create function pg_temp.claimed(p_alert_id uuid) returns json language sql security definer set search_path = core, public as $$
select tasks.claim_delivery(d.delivery_id, interval '1 ms')
from core.alert_deliveries as d
where d.alert_id = p_alert_id and d.channel = 'sms' and d.address = '+442079460123' and d.kind = 'alert' and d.tier = 1
$$;

select tests.add_town();
select set_config('tests.lon', st_x(tests.town_point(0, 0))::text, true);
select set_config('tests.lat', st_y(tests.town_point(0, 0))::text, true);
select tests.name_contacts();
create temporary table answers (name text, answer json);
grant all on answers to public;

-- The walker pressed SOS three hours ago, without a network.
select tests.zoe();
insert into answers values ('late', api.raise_sos(
    pg_temp.alert(1), lon => current_setting('tests.lon')::float8, lat => current_setting('tests.lat')::float8,
    raised_at => clock_timestamp() - interval '3 hours'
));
select is(
    array[pg_temp.ago(answer, 'raised_at'), pg_temp.ago(answer, 'received_at'), pg_temp.ago(answer, 'position_at')],
    '{180,0,180}', 'the response has the times of the press, the arrival and the position'
) from answers;
select is(answer ->> 'time_zone', 'Europe/Lisbon', 'the response has the local time zone') from answers;
select is(pg_temp.ago(answer, 'told_from'), 0, 'a late SOS notifies contacts at once, because timers start on arrival') from answers;
select is(
    api.alert_status(pg_temp.alert(1)) ->> 'raised_at', answer ->> 'raised_at', 'alert_status has the time of the press'
) from answers;
select tests.mum();
select is(
    array[
        pg_temp.ago(api.alerts_since() -> 'alerts' -> 0, 'raised_at'),
        pg_temp.ago(api.alerts_since() -> 'alerts' -> 0, 'received_at'),
        pg_temp.ago(api.alert_status(pg_temp.alert(1)), 'raised_at')
    ], '{180,0,180}', 'a contact''s app gets the times of the press and the arrival'
);
reset role;
insert into answers values ('claim', pg_temp.claimed(pg_temp.alert(1)));
select is(
    array[
        pg_temp.ago(answer -> 'parameters', 'raised_at'), pg_temp.ago(answer -> 'parameters', 'received_at'),
        pg_temp.ago(answer -> 'parameters', 'position_at')
    ], '{180,0,180}', 'the SMS parameters have the times of the press, the arrival and the position'
) from answers
where name = 'claim';
select is(
    concat_ws(' ', answer -> 'parameters' ->> 'place', answer -> 'parameters' ->> 'time_zone'), 'Gridton Europe/Lisbon',
    'the SMS parameters have the place and its time zone'
) from answers
where name = 'claim';
select is(
    array[pg_temp.ago(answer -> 'event', 'raised_at'), pg_temp.ago(answer -> 'event', 'received_at')], '{180,0}',
    'webhooks get the times of the press and the arrival'
) from answers
where name = 'claim';
select tests.call_anonymously();
select is(
    (
        select array[pg_temp.ago(a, 'raised_at'), pg_temp.ago(a, 'received_at')]
        from answers, api.alert_by_link(split_part(answer -> 'parameters' ->> 'link', '#', 2)) as a
        where name = 'claim'
    ), '{180,0}', 'the alert link shows the times of the press and the arrival'
);

-- An SOS that arrives at once mentions no delay.
select tests.zoe();
select api.raise_sos(pg_temp.alert(2), lon => 0, lat => 0, raised_at => clock_timestamp() - interval '90 seconds');
reset role;
select is(
    (
        select concat(p ->> 'received_at', p ->> 'position_at', p ->> 'time_zone')
        from pg_temp.claimed(pg_temp.alert(2)) as c, json(c -> 'parameters') as p
    ), '', 'a delay under two minutes is not mentioned'
);

-- A phone's clock is fast, or wrong.
select tests.zoe();
select is(
    (
        select concat(a ->> 'raised_at' = a ->> 'received_at', ' ', a ->> 'left_out')
        from api.raise_sos(pg_temp.alert(3), raised_at => clock_timestamp() + interval '5 minutes') as a
    ), 't []', 'a time from a fast clock is replaced by the arrival time'
);
select is(
    (
        select concat(a ->> 'raised_at' = a ->> 'received_at', ' ', a ->> 'left_out')
        from api.raise_sos(pg_temp.alert(4), raised_at => clock_timestamp() + interval '1 hour') as a
    ), 't ["raised_at"]', 'a time in the future is ignored and listed in left_out'
);
select is(
    (
        select concat(a ->> 'raised_at' = a ->> 'received_at', ' ', a ->> 'left_out')
        from api.raise_sos(pg_temp.alert(5), raised_at => '2000-01-01 00:00:07Z') as a
    ), 't ["raised_at"]', 'an implausibly old time is ignored and listed in left_out'
);
select is(
    api.raise_sos(pg_temp.alert(6), raised_at => '-infinity') ->> 'left_out', '["raised_at"]', 'an infinite time is ignored'
);

-- Arguments that the API could not parse.
select is(
    api.raise_sos(pg_temp.alert(7), lon => 500, lat => 0, left_out => '{accuracy,journey_id}') ->> 'left_out',
    '["accuracy", "journey_id", "position"]', 'left_out includes the arguments that the API layer dropped'
);
select is(
    api.raise_sos(pg_temp.alert(8), left_out => array_fill('x'::text, '{1000}')) -> 'left_out' ->> 20, null,
    'left_out lists at most 20 arguments'
);
select matches(api.raise_sos() ->> 'alert_id', '^[0-9a-f-]{36}$', 'an SOS without arguments is raised');
select matches(
    api.raise_drill(left_out => '{alert_id}', raised_at => clock_timestamp() - interval '1 hour') ->> 'left_out', 'alert_id',
    'a drill is raised even if its id was unreadable'
);
select api.raise_drill(null);
select api.raise_drill();
select throws_ok($$select api.raise_drill()$$, 'SR046', null, 'drills without an id count towards the rate limit for drills');

-- A position taken from the walk has its own time.
select api.start_journey('00000000-0000-7000-8000-000000000321', -77.03, 38.9, started_at => now() - interval '2 hours');
select api.record_points('00000000-0000-7000-8000-000000000321', json_build_array(
    json_build_object('recorded_at', now() - interval '1 hour', 'lon', -77.05, 'lat', 38.91)
));
select is(
    pg_temp.ago(api.raise_sos(pg_temp.alert(9)), 'position_at'), 60, 'a position taken from the walk carries its own time'
);
select api.start_journey('00000000-0000-7000-8000-000000000322', -77.01, 38.92, -77, 38.92, started_at => now() - interval '30 minutes');
select is(
    (
        select concat_ws(' ', a ->> 'lon', a ->> 'lat', a ->> 'position_from', pg_temp.ago(a, 'position_at'))
        from api.raise_sos(pg_temp.alert(10), '00000000-0000-7000-8000-000000000322') as a
    ), '-77.01 38.92 journey 30', 'a walk without positions supplies its start place and time'
);
reset role;
select is(
    pg_temp.ago(pg_temp.claimed(pg_temp.alert(9)) -> 'parameters', 'position_at'), 60, 'the message states the position''s age'
);

-- She has run on while her SOS was waiting for the network.
create function pg_temp.moved(n integer, p_ago interval) returns json language sql as $$
select api.raise_sos(
    pg_temp.alert(n), lon => -77.02, lat => 38.93, raised_at => now() - interval '20 minutes', position_at => now() - p_ago
)
$$;
select tests.zoe();
select is(pg_temp.ago(pg_temp.moved(11, '5 minutes'), 'position_at'), 5, 'a position can be newer than the press');
reset role;
select is(pg_temp.ago(pg_temp.claimed(pg_temp.alert(11)) -> 'parameters', 'position_at'), 5, 'the message has its time');
select tests.zoe();
select is(pg_temp.ago(pg_temp.moved(12, '-5 minutes'), 'position_at'), 0, 'a position is never newer than the call');
select is(pg_temp.moved(13, '50 years') ->> 'left_out', '["position_at"]', 'an impossible time of a position is left out');
reset role;
select is_empty($$select * from ops.verify_alert_chain()$$, 'all hash chains verify');
