-- Deleting a walk or a place deletes the stored responses about it, and a retry does not bring it back.
select plan(6);

create function tests.once(p_key text, p_endpoint text, p_arguments json) returns text language sql as $$
select c.body from core.call_once(
    p_key, p_endpoint, 'authenticated', false, '{"role": "authenticated", "sub": "00000000-0000-4000-8000-000000000001"}',
    'POST', '/rpc/x', '{}', 'test',
    format('select api.%s(%s)::text', p_endpoint, (select string_agg(format('%I => %L', key, value), ', ') from json_each_text(p_arguments))),
    p_arguments
) as c
$$;
create function tests.save(p_key text) returns text language sql as $$
select tests.once(p_key, 'save_place', '{"place_id": "00000000-0000-7000-8000-0000000000B1", "name": "Refuge", "lon": -77.5713, "lat": 38}')
$$;

select tests.save('save');
select tests.once('home', 'save_place', '{"place_id": "00000000-0000-7000-8000-0000000000b2", "name": "Home", "lon": -77, "lat": 38}');
select tests.once('start', 'start_journey', '{"journey_id": "00000000-0000-7000-8000-0000000000a1", "from_lon": -77.5713, "from_lat": 38}');
select tests.once('drop', 'remove_journey', '{"journey_id": "00000000-0000-7000-8000-0000000000a1"}');
select tests.once('forget', 'remove_place', '{"place_id": "00000000-0000-7000-8000-0000000000b1"}');
select is_empty($$select from core.idempotency_keys as k where k::text ~ '77\.5713|Refuge'$$, 'no stored response has the walk or the place');
select set_eq($$select idempotency_key from core.idempotency_keys where digest = ''$$, '{save,start}'::text[], 'nor is a digest of them left');
select throws_ok($$select tests.save('save')$$, 'SR083', null, 'a late retry does not save the place again');
select lives_ok(
    $$select tests.once('forget', 'remove_place', '{"place_id": "00000000-0000-7000-8000-0000000000b1"}')$$, 'the deletion can be retried'
);
select isnt_empty($$select from core.idempotency_keys where body ~ 'Home'$$, 'responses about other places stay');
select alike(tests.save('anew'), '%Refuge%', 'a new request can save the place again');
