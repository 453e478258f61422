-- The privileges of a signed-in user on their own data.
select plan(14);

select is_empty($$select tests.tables_of('authenticated')$$, 'users cannot access any table');
select is_empty(
    $$select f from tests.functions_of('authenticated') as f where f not like 'api.%'$$, 'users can call only api functions'
);
select is_empty($$select tests.powers_of('authenticated')$$, 'users cannot become another role');

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select lives_ok(
    $$select api.start_journey('00000000-0000-7000-8000-000000000001', -77.03, 38.9)$$, 'a user can start a walk'
);
select lives_ok(
    $$select api.record_points('00000000-0000-7000-8000-000000000001',
        json_build_array(json_build_object('recorded_at', now(), 'lon', -77.03, 'lat', 38.9)))$$, 'a user can record positions'
);
select is(json_array_length(api.my_journeys()), 1, 'a user can list their walks');
select lives_ok($$select api.journey_track('00000000-0000-7000-8000-000000000001')$$, 'a user can read their track');
select lives_ok(
    $$select api.add_contact('00000000-0000-7000-8000-000000000001', 'Mum', 'sms', '+442079460123', 'Zoë')$$,
    'a user can add a contact'
);
select is(json_array_length(api.my_contacts()), 1, 'a user can list their contacts');
select throws_ok($$delete from core.journeys$$, '42501', null, 'a user cannot delete even their own journeys directly');
select throws_ok($$select * from core.contact_links$$, '42501', null, 'a user cannot read contact links');
select throws_ok($$select * from core.outbound_messages$$, '42501', null, 'a user cannot read outbound messages');
reset role;

-- Read-only requests, such as those on a standby.
set local session authorization authenticator;
select throws_ok(
    $$select tests.request('authenticated', 'select api.start_journey(gen_random_uuid(), -77, 38)::text', true,
        '00000000-0000-4000-8000-000000000001')$$, '25006', null, 'a read-only request cannot write'
);
reset role;
select throws_ok(
    $$select tests.request('authenticated', 'select set_config(''role'', ''saferoute_owner'', true)', false,
        '00000000-0000-4000-8000-000000000001')$$, '42501', null, 'a request cannot switch to the owner role'
);
reset session authorization;
