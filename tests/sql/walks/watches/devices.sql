-- A walk is continued on another device.
select plan(5);
create temporary sequence walks;
select tests.sign_up_zoe();
reset role;
select tests.set_off(6000, tests.route(0, 0, 6000, 0), 120);

create function pg_temp.device() returns uuid language sql as $$
select (core.my_watch(tests.walker(), tests.this_walk()) ->> 'device_id')::uuid
$$;

select is(pg_temp.device(), null, 'a new walk names no device');
select tests.send(m, 0, 200 * m) from generate_series(1, 3) as m;
select tests.sweep(3);
select is(
    core.continue_walk(tests.walker(), tests.this_walk(), tests.id(7), tests.at(4)) ->> 'state', 'late',
    'continuing does not answer a warning'
);
select core.continue_walk(tests.walker(), tests.this_walk(), tests.id(8), tests.at(4));
select is(pg_temp.device(), tests.id(8), 'the last device to continue has the walk');
select throws_ok(
    $$select core.continue_walk(tests.walker(), tests.this_walk(), null, now())$$, 'SR018', null, 'a device needs an id'
);
select throws_ok(
    $$select core.continue_walk(gen_random_uuid(), tests.this_walk(), tests.id(9), now())$$, 'SR002', null,
    'nobody else can make her phone stop sending'
);
