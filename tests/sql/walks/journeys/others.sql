-- Other users and anonymous callers cannot access a walker's journey.
select plan(14);

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.start_journey('00000000-0000-7000-8000-000000000001', -77.03, 38.9);
select api.record_points(
    '00000000-0000-7000-8000-000000000001',
    json_build_array(json_build_object('recorded_at', now(), 'lon', -77.03, 'lat', 38.9), '{}'::json)
);

select tests.authenticate_as('00000000-0000-4000-8000-000000000002');
select throws_ok(
    $$select api.record_points('00000000-0000-7000-8000-000000000001', '[{"lon":1}]')$$, 'SR002', null, 'another walker cannot add points to the journey'
);
select throws_ok($$select api.journey_track('00000000-0000-7000-8000-000000000001')$$, 'SR002', null, 'another walker cannot read the track');
select throws_ok($$select api.end_journey('00000000-0000-7000-8000-000000000001')$$, 'SR002', null, 'another walker cannot end the journey');
select throws_ok(
    $$select api.start_journey('00000000-0000-7000-8000-000000000001', -77.03, 38.9)$$, 'SR003', null, 'another walker cannot reuse the journey''s id'
);
select is(api.my_journeys()::text, '[]', 'another walker''s list does not have the journey');
select throws_ok($$select * from core.journeys$$, '42501', null, 'a user cannot read core.journeys directly');

-- Row-level security protects the rows even if a function forgets to check the owner.
set local role saferoute_api;
select is_empty($$select * from core.journeys$$, 'row-level security hides the journey from other users');
select is_empty($$select * from core.journey_points$$, 'row-level security hides the points from other users');
select is_empty($$select * from core.point_quarantine$$, 'row-level security hides quarantined points from other users');
select throws_ok(
    $$insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom) values
      ('00000000-0000-7000-8000-000000000001', now(), 'dqcjr', '00000000-0000-4000-8000-000000000001', 'srid=4326;point(-77 38.9)')$$,
    '42501', null, 'row-level security rejects a point in another user''s name'
);
reset role;

select tests.call_anonymously();
select throws_ok($$select api.start_journey('00000000-0000-7000-8000-000000000004', 0, 0)$$, '42501', null, 'an anonymous caller cannot start a journey');
select throws_ok($$select api.my_journeys()$$, '42501', null, 'an anonymous caller cannot list journeys');
reset role;
set local role authenticated;
select throws_ok($$select api.my_journeys()$$, 'SR001', null, 'a token without a user id is refused');
reset role;
set local role saferoute_api;
select is_empty($$select * from core.journeys$$, 'a token without a user id sees no journeys');
