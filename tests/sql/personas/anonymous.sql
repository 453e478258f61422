-- The privileges of a caller without a token.
select plan(14);

select set_eq(
    $$select tests.functions_of('web_anon')$$,
    array[
        'api.safe_routes', 'api.safest_departure', 'api.reachable_safely', 'api.route_safety', 'api.risk_at', 'api.crimes_near',
        'api.contact_invitation', 'api.accept_contact', 'api.decline_contact', 'api.withdraw_contact',
        'api.connect_messenger', 'api.disconnect_messenger', 'api.alert_by_link', 'api.acknowledge_by_link', 'api.resolve_by_link',
        'api.resume_by_link',
        'api.check_in_by_link', 'api.warning_by_link', 'api.record_points_by_link', 'api.cities', 'api.search_streets',
        'api.search_places', 'api.place_at', 'api.local_facts', 'api.help_nearby', 'api.sign_up_policy'
    ],
    'anonymous callers can call only the public functions and those that are authorised by a link''s token'
);
select is_empty($$select tests.tables_of('web_anon')$$, 'anonymous callers cannot access any table');
select is_empty($$select tests.powers_of('web_anon')$$, 'anonymous callers cannot become another role');

select tests.call_anonymously();
select throws_ok($$select api.crimes_near(-77.03, 38.9)$$, 'SR014', null, 'anonymous callers can call crimes_near, which fails here only because no city is imported');
select throws_ok($$select api.my_journeys()$$, '42501', null, 'anonymous callers cannot list journeys');
select throws_ok($$select api.my_contacts()$$, '42501', null, 'anonymous callers cannot list contacts');
select throws_ok(
    $$select api.start_journey('00000000-0000-7000-8000-000000000001', -77.03, 38.9)$$, '42501', null, 'anonymous callers cannot start a journey'
);
select throws_ok(
    $$select api.record_points('00000000-0000-7000-8000-000000000001', '[]')$$, '42501', null, 'anonymous callers cannot record points'
);
select throws_ok($$select * from core.users$$, '42501', null, 'anonymous callers cannot read accounts');
select throws_ok($$select core.current_user_id()$$, '42501', null, 'anonymous callers cannot call core functions');
select throws_ok(
    $$select auth.find_sign_in('+442079460123')$$, '42501', null, 'anonymous callers cannot look up whether somebody has an account'
);

-- A user id in the JWT's "sub" claim does not make an anonymous caller a signed-in user.
select set_config(
    'request.jwt.claims', '{"role":"web_anon","sub":"00000000-0000-4000-8000-000000000001"}', true
);
select throws_ok($$select api.my_journeys()$$, '42501', null, 'a sub claim gives the anonymous role no more rights');
reset role;

set local session authorization authenticator;
select throws_ok(
    $$select tests.request('web_anon', 'select api.start_journey(gen_random_uuid(), 1, 1)::text')$$, '42501', null,
    'an anonymous request does not inherit the rights of the API''s login role'
);
select throws_ok(
    $$select tests.request('saferoute_api', 'select 1::text')$$, '42501', null, 'the API''s login cannot switch to saferoute_api'
);
reset session authorization;
