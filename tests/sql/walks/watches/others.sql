-- Tests who may share, change and follow a watched walk.
select plan(30);

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.start_journey('00000000-0000-7000-8000-000000000001', -77.03, 38.9);
select api.watch_journey('00000000-0000-7000-8000-000000000001');
create temporary table share as select api.share_journey('00000000-0000-7000-8000-000000000001') as answer;
grant select on share to public;

select tests.authenticate_as('00000000-0000-4000-8000-000000000002');
select throws_ok(
    $$select api.share_journey('00000000-0000-7000-8000-000000000001')$$, 'SR002', null, 'another walker cannot share the walk'
);
select throws_ok($$select api.my_shares('00000000-0000-7000-8000-000000000001')$$, 'SR002', null, 'another walker cannot list the walk''s links');
select throws_ok($$select api.revoke_share((answer ->> 'share_id')::uuid) from share$$, 'SR096', null, 'another walker cannot revoke a link');
select throws_ok(format($$select api.%s$$, c.call), 'SR002', null, 'another walker cannot call ' || c.call)
from unnest(array[
    $$watch_journey('00000000-0000-7000-8000-000000000001')$$, $$my_watch('00000000-0000-7000-8000-000000000001')$$,
    $$check_in('00000000-0000-7000-8000-000000000001')$$, $$extend_watch('00000000-0000-7000-8000-000000000001', null)$$,
    $$add_geofence('00000000-0000-7000-8000-000000000001', '00000000-0000-7000-8000-000000000001', 'risk', min_risk => 1)$$,
    $$replace_route('00000000-0000-7000-8000-000000000001', '{"type":"LineString","coordinates":[[-77.03,38.9],[-77.02,38.91]]}')$$,
    $$remove_geofence('00000000-0000-7000-8000-000000000001', '00000000-0000-7000-8000-000000000001')$$
]) as c (call);
set local role saferoute_api;
select is_empty($$select * from core.journey_shares$$, 'row-level security hides share links from other users');
select is_empty($$select * from core.watches$$, 'row-level security hides watches from other users');
select is_empty($$select * from core.journey_events$$, 'row-level security hides journey events from other users');
select is_empty($$select * from core.geofences$$, 'row-level security hides geofences from other users');
reset role;

set local session authorization authenticator;
select ok(
    live.may_watch('00000000-0000-4000-8000-000000000001', '00000000-0000-7000-8000-000000000001'), 'the walker may watch their walk'
);
select ok(
    not live.may_watch('00000000-0000-4000-8000-000000000002', '00000000-0000-7000-8000-000000000001'), 'a stranger may not watch the walk'
);
select ok(
    not coalesce(live.may_watch(null, '00000000-0000-7000-8000-000000000001'), false), 'a null user may not watch the walk'
);
reset session authorization;

-- An emergency contact with an account of their own.
select set_config('request.jwt.claims', json_build_object('sub', '00000000-0000-4000-8000-000000000001')::text, true);
select core.add_contact(
    '00000000-0000-4000-8000-000000000001', '00000000-0000-7000-8000-000000000001', 'Ben', 'email', 'ben@mail.example', 'Zoe', 1, 'en'
);
update core.contacts set
    state = 'accepted',
    contact_user_id = '00000000-0000-4000-8000-000000000003';
create function pg_temp.contact_watches() returns boolean language plpgsql as $$
declare
    v_answer boolean;
begin
    set local session authorization authenticator;
    v_answer := live.may_watch('00000000-0000-4000-8000-000000000003', '00000000-0000-7000-8000-000000000001');
    reset session authorization;
    return v_answer;
end
$$;
select ok(not pg_temp.contact_watches(), 'a contact may not watch a walk without an alert');
select core.raise_alert(
    '00000000-0000-7000-8000-000000000002', '00000000-0000-4000-8000-000000000001', '00000000-0000-7000-8000-000000000001',
    'sos', null, null, null, false, false
);
select ok(pg_temp.contact_watches(), 'a contact may watch a walk with an open alert');
update core.alerts set state = 'countdown';
select ok(not pg_temp.contact_watches(), 'a contact may not watch while the alert is still counting down');
update core.alerts set state = 'acknowledged';
update core.contacts set state = 'withdrawn';
select ok(not pg_temp.contact_watches(), 'a contact who has withdrawn their consent may not watch');
update core.contacts set state = 'accepted';
update core.alerts set
    journey_id = null;
select ok(not pg_temp.contact_watches(), 'a contact may not watch a walk that the alert does not belong to');
update core.alerts set
    journey_id = '00000000-0000-7000-8000-000000000001', state = 'resolved', ended_at = now();
select ok(not pg_temp.contact_watches(), 'a contact may not watch after the alert has ended');

-- The live gateway polls for the walk's events.
set local session authorization authenticator;
select results_eq(
    $$select s.message ->> 'state', s.message ->> 'reason' from live.journeys_since(
        array['00000000-0000-7000-8000-000000000001', '00000000-0000-7000-8000-000000000009']::uuid[], '{0,0}') as s$$,
    $$values ('planned', 'watched'), ('active', 'started')$$, 'journeys_since returns the state changes after a sequence number'
);
select is_empty(
    $$select n.* from live.journeys_since(array['00000000-0000-7000-8000-000000000001'::uuid], '{0}') as s,
      live.journeys_since(array[s.journey_id], array[s.seq]) as n
      where s.message ->> 'state' = 'active'$$, 'journeys_since returns nothing after the sequence number of the newest event'
);
select throws_ok($$select tasks.sweep_journeys()$$, '42501', null, 'the gateway''s role cannot run the sweep');
reset session authorization;

select tests.call_anonymously();
select throws_ok(
    $$select api.share_journey('00000000-0000-7000-8000-000000000001')$$, '42501', null, 'an anonymous caller cannot share a walk'
);
select throws_ok($$select live.open_share('\x00')$$, '42501', null, 'an anonymous caller cannot call live.open_share');
select throws_ok(
    $$select live.journey_snapshot('00000000-0000-7000-8000-000000000001', 0, 'exact')$$, '42501', null, 'an anonymous caller cannot call live.journey_snapshot'
);
reset role;
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select throws_ok(
    $$select live.journeys_since(array['00000000-0000-7000-8000-000000000001'::uuid], '{0}')$$, '42501', null,
    'a user cannot call live.journeys_since'
);
reset role;
